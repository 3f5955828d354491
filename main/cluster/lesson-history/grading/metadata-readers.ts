import type { CustomResourceDefinition, LabelSelector, Node, NodeSelectorTerm } from '../../../api/generated/types.ts'
import { isObject, type JsonObject } from '../../../api/machinery/json-value.ts'
import { cachedSelectorOf, matchesLabels, matchesSelector, type Labels } from '../../../api/machinery/labels.ts'
import { matchesNodeSelectorTerm } from '../../../api/machinery/node-selector.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { rbacGroup, type Objects } from './objects.ts'

/** A label or annotation that was added, changed or removed. */
export interface MetadataChange {
  /** What carries it. For a template, this is what the template creates. */
  readonly carrier: KubeObject
  readonly field: 'labels' | 'annotations'
  readonly key: string
  /** The whole map. */
  readonly before: Labels
  readonly after: Labels
}

/** The prefixes that Kubernetes, Helm and the add-ons reserve, and the few keys that they read without one. */
const reserved = new RegExp(
  '(^|\\.)(kubernetes\\.io|(x-)?k8s\\.io|helm\\.sh|cert-manager\\.io|envoyproxy\\.io|metallb\\.(io|universe\\.tf)|' +
    'traefik\\.io|nginx\\.org|projectcalico\\.org|coreos\\.com|rancher\\.io|local\\.path\\.provisioner|orrery\\.example)/|' +
    '^(volumeType|defaultVolumeType)$',
)
/** Reserved keys that are only for people and clients. */
const descriptive =
  /^((app|kubectl)\.kubernetes\.io\/|kubernetes\.io\/(description|role)$|node-role\.kubernetes\.io\/(?!control-plane$))/

/** The built-in resources that can select objects, or name them, by group. */
const readerResources: Readonly<Record<string, string>> = {
  '': 'pods services replicationcontrollers persistentvolumeclaims persistentvolumes configmaps namespaces serviceaccounts',
  apps: 'deployments statefulsets daemonsets replicasets',
  batch: 'jobs cronjobs',
  policy: 'poddisruptionbudgets',
  [rbacGroup]: 'clusterroles',
  'networking.k8s.io': 'networkpolicies ingresses ingressclasses',
  'node.k8s.io': 'runtimeclasses',
  'storage.k8s.io': 'storageclasses csinodes',
  'resource.k8s.io': 'resourceslices',
  'admissionregistration.k8s.io':
    'validatingwebhookconfigurations mutatingwebhookconfigurations validatingadmissionpolicies ' +
    'validatingadmissionpolicybindings mutatingadmissionpolicies mutatingadmissionpolicybindings',
}

/** The objects that may depend on another. They include all custom resources, and no ReplicaSet of an old revision. */
export function possibleReaders(objects: Objects): KubeObject[] {
  const builtIn = Object.entries(readerResources).flatMap(([group, resources]) =>
    resources.split(' ').flatMap((resource) => objects.list(group, resource)),
  )
  const custom = objects
    .list<CustomResourceDefinition>('apiextensions.k8s.io', 'customresourcedefinitions')
    .flatMap(({ spec }) => objects.list(spec.group, spec.names.plural))
  const isRetired = (object: KubeObject): boolean =>
    object.kind === 'ReplicaSet' && (object as { spec?: { replicas?: number } }).spec?.replicas === 0
  return [...builtIn.filter((object) => !isRetired(object)), ...custom]
}

/** One field of an object. An item of a list has the list's path. */
export interface Field {
  readonly path: string
  readonly name: string
  readonly value: unknown
  readonly parent: JsonObject
}

/** Whether the test holds for a field at any depth, outside the status and the object's own labels. */
export function someField(parent: object, test: (field: Field) => boolean, prefix = ''): boolean {
  return Object.entries(parent).some(([name, part]: [string, unknown]) => {
    const path = `${prefix}.${name}`
    if (path === '.status' || path === '.metadata.managedFields' || path.endsWith('.metadata.labels')) return false
    return [part]
      .flat()
      .some(
        (value) =>
          test({ path, name, value, parent: parent as JsonObject }) ||
          (isObject(value) && someField(value, test, path)),
      )
  })
}

/** Whether the change can have an effect, because a component or an object selects by the key or reads it. */
export function isRead(change: MetadataChange, readers: readonly KubeObject[]): boolean {
  if (isReadByComponent(change) || isReadByOwnContainers(change)) return true
  return readers.some(
    (reader) => isReadByPolicy(change, reader) || (change.field === 'labels' && selects(reader, change)),
  )
}

function isReadByComponent({ carrier, field, key, before }: MetadataChange): boolean {
  // Helm finds its releases, and the objects that it owns, by labels.
  if (key === 'app.kubernetes.io/managed-by') return before[key] === 'Helm'
  if (field === 'labels' && before.owner === 'helm' && /^(owner|name|status|version)$/.test(key)) return true
  if (key.startsWith('pod-security.kubernetes.io/')) return field === 'labels' && carrier.kind === 'Namespace'
  return reserved.test(key) && !descriptive.test(key)
}

/** The downward API. */
function isReadByOwnContainers({ carrier, field, key }: MetadataChange): boolean {
  const paths: unknown[] = [`metadata.${field}`, `metadata.${field}['${key}']`]
  return (
    carrier.kind === 'Pod' && someField(carrier, ({ name, value }) => name === 'fieldPath' && paths.includes(value))
  )
}

const escaped = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')

/** A CEL expression of an admission policy or a webhook. */
function isReadByPolicy({ carrier, field, key }: MetadataChange, reader: KubeObject): boolean {
  if (!reader.apiVersion?.startsWith('admissionregistration.')) return false
  const mention = new RegExp(`["']${escaped(key)}["']|${field}\\.\\??${escaped(key)}\\b`)
  const hasExpression = (test: (text: string) => boolean): boolean =>
    someField(reader, ({ name, value }) => name === 'expression' && test(String(value)))
  if (!hasExpression((text) => text.includes(field)) || !hasExpression((text) => mention.test(text))) return false
  if (carrier.kind === 'Namespace' && hasExpression((text) => text.includes('namespaceObject'))) return true
  if (carrier.kind === 'Pod' && hasExpression((text) => text.includes('template'))) return true
  // A plural may change the kind's last letter.
  const stem = (carrier.kind ?? '').toLowerCase().slice(0, -1)
  return someField(
    reader,
    ({ name, value }) => name === 'resources' && (value === '*' || String(value).startsWith(stem)),
  )
}

const texts = new WeakMap<KubeObject, string>()

/** What `someField` visits, as JSON. A check asks every object about every changed label, and few of them mention it. */
function textOf(reader: KubeObject): string {
  let text = texts.get(reader)
  if (text === undefined) {
    const metadata = { ...reader.metadata, labels: undefined, managedFields: undefined }
    texts.set(reader, (text = JSON.stringify({ ...reader, metadata, status: undefined })))
  }
  return text
}

function selects(reader: KubeObject, change: MetadataChange): boolean {
  const { carrier, key, before, after } = change
  if (!textOf(reader).includes(key)) return false
  const word = `(?<![\\w./-])${escaped(key)}(?![\\w./-])`
  const inSelector = new RegExp(word)
  const inCommand = new RegExp(`(\\s-l|[sS]elector)[= ]*(\\S*,)?["'!]*${word}`)
  return someField(reader, (field) => {
    const { path, name, value, parent } = field
    if (typeof value === 'string') {
      if (/^topologyKeys?$/.test(name)) return value === key && carrier.kind === 'Node'
      if (/^(mis)?matchLabelKeys$/.test(name)) return value === key && carrier.kind === 'Pod'
      if (/selector$/i.test(name)) return inSelector.test(value)
      // A program may select objects, as `kubectl get -l` does in a Job.
      if (name === 'command' || name === 'args') return inCommand.test([parent[name]].flat().join(' '))
      return path.startsWith('.data.') && inCommand.test(value)
    }
    if (!isObject(value) || !/selectors?(Terms)?$|^(preference|allowedTopologies)$/i.test(name)) return false
    if (!canSelect(reader, field, carrier)) return false
    const matches = matcherOf(value, key)
    return matches !== undefined && matches(before) !== matches(after)
  })
}

/** The field's name gives the selected kind. A selector that is not known here may select anything. */
function canSelect(reader: KubeObject, { path, name, parent }: Field, { kind, metadata }: KubeObject): boolean {
  if (/^namespaceSelectors?$/.test(name) || path.endsWith('.namespaces.selector')) return kind === 'Namespace'
  if (/^(nodeSelector|preference$|allowedTopologies$)/.test(name)) return kind === 'Node'
  if (/^serviceSelectors?$/.test(name)) return kind === 'Service'
  if (name === 'clusterRoleSelectors') return kind === 'ClusterRole'
  if (reader.kind === 'PersistentVolumeClaim' || /[cC]laimTemplates?\./.test(path)) return kind === 'PersistentVolume'
  if (path.endsWith('.clusterTrustBundle.labelSelector')) return kind === 'ClusterTrustBundle'
  const isBuiltIn = /^(v1$|(apps|batch|policy)\/)/.test(reader.apiVersion ?? '')
  if (name !== 'podSelector' && !isBuiltIn) return true
  const isInReach =
    metadata.namespace === reader.metadata.namespace || 'namespaceSelector' in parent || 'namespaces' in parent
  return isInReach && (kind === 'Pod' || (kind === 'ReplicaSet' && reader.kind === 'Deployment'))
}

/** Takes any of the API's forms of a selector. Undefined unless it names the key. */
function matcherOf(selector: JsonObject, key: string): ((labels: Labels) => boolean) | undefined {
  if (typeof selector[key] === 'string') return (labels) => matchesLabels(selector as Labels, labels)
  const namesKey = (list: unknown): boolean => Array.isArray(list) && list.some((it) => isObject(it) && it.key === key)
  if (namesKey(selector.matchLabelExpressions)) {
    const terms = selector.matchLabelExpressions as { key: string; values?: string[] }[]
    return (labels) => terms.every((term) => term.values?.includes(labels[term.key] ?? ''))
  }
  const { matchLabels, matchExpressions = [] } = selector as LabelSelector
  if (matchLabels?.[key] === undefined && !namesKey(matchExpressions)) return undefined
  if (matchLabels) return (labels) => matchesSelector(cachedSelectorOf(selector), labels)
  // A node's selector has the same operators, and two more.
  const term = { matchExpressions } as NodeSelectorTerm
  return (labels) => matchesNodeSelectorTerm(term, { metadata: { labels } } as Node)
}
