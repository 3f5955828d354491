import type { LabelSelector, NetworkPolicySpec, Pod } from '../../../api/generated/types.ts'
import { matchesSelector, selectorOf, type Labels } from '../../../api/machinery/labels.ts'
import { controllerOf, isBeingDeleted, type KubeObject } from '../../../api/machinery/object.ts'
import { isPodReady } from '../../../api/machinery/pod.ts'
import { referencesOf } from '../../../control-plane/apiserver/authz/pod-references.ts'
import type { Container } from '../../../node/runtime/container.ts'
import { blockedReplacement } from './blocked-replacement.ts'
import { dataOf, readAtStart, runOf } from './configuration.ts'
import type { Declaration } from './declaration.ts'
import { changedFields } from './fields.ts'
import { describe, nameOf, type Objects } from './objects.ts'
import type { StartEntry } from './start-state.ts'

/** The running containers of a pod. */
export type ContainersOf = (pod: Pod) => readonly Container[]

const revisionLabels = ['pod-template-hash', 'controller-revision-hash']
const networkGroup = 'networking.k8s.io'

/**
 * Says why the answer would stop working if the workloads' pods were replaced. It compares each pod with what its
 * controller would create, so no pod has to be deleted. The learner's own workloads and Services count only if the
 * declaration names them, since the others may be experiments.
 */
export function replacementProblem(
  entries: readonly StartEntry[],
  objects: Objects,
  declaration: Declaration,
  containers: ContainersOf,
): string | undefined {
  const created = new Set(entries.flatMap((entry) => (entry.before ? [] : (objects.get(entry) ?? []))))
  const counts = (object: KubeObject): boolean =>
    !created.has(object) || declaration.fieldsOf(nameOf(object)) !== undefined
  const running = objects.list<Pod>('', 'pods').filter((pod) => !isBeingDeleted(pod) && pod.status?.phase === 'Running')
  const workloads = new Map(running.map((pod) => [pod, workloadOf(pod, objects)]))
  const pods = running.filter((pod) => workloads.get(pod) && counts(workloads.get(pod)!))
  const services = objects.list('', 'services').filter(counts)
  const selecting = [
    ...services,
    ...objects.list(networkGroup, 'networkpolicies'),
    ...objects.list('policy', 'poddisruptionbudgets'),
  ]
  const problemOf = (entry: StartEntry): string | undefined => {
    const { before } = entry
    const now = objects.get(entry)
    if (before && controllerOf(before))
      return pods.includes(now as Pod) ? changedByHand(before, now as Pod, selecting) : undefined
    const stale = staleConfiguration(entry, now, pods)
    if (stale || !now) return stale
    return (
      (selecting.includes(now) ? selectedRevision(now, before) : undefined) ??
      (counts(now) || isAddressList(now)
        ? fixedAddress(now, entry, now.kind === 'NetworkPolicy' ? running : pods)
        : undefined) ??
      first(pods, (pod) => blockedReplacement(pod, workloads.get(pod)!, now, before, objects))
    )
  }
  return (
    first(entries, problemOf) ??
    first(services, (service) => standIn(service, running, (pod) => !counts(pod))) ??
    first(pods, (pod) => editedFile(pod, containers))
  )
}

function first<T>(items: readonly T[], problemOf: (item: T) => string | undefined): string | undefined {
  for (const item of items) {
    const problem = problemOf(item)
    if (problem) return problem
  }
  return undefined
}

/** A Service that works only because the learner started a pod for it. */
function standIn(service: KubeObject, running: readonly Pod[], isScratch: (pod: Pod) => boolean): string | undefined {
  const ready = running.filter(
    (pod) =>
      isPodReady(pod) &&
      selectorsOf(service, pod.metadata.namespace).some((it) => matchesSelector(selectorOf(it), pod.metadata.labels)),
  )
  if (ready.length === 0 || !ready.every(isScratch)) return undefined
  return `${describe(service)} relies on the pod ${ready[0]!.metadata.name}, which was created by hand, so nothing would replace it.`
}

/** Only an emptyDir ends with its pod. The data on other volumes is often the point of a task. */
function editedFile(pod: Pod, containers: ContainersOf): string | undefined {
  for (const { config, processes } of containers(pod)) {
    if (pod.spec?.ephemeralContainers?.some(({ name }) => name === config.name)) continue
    const lasting = config.mounts.filter(({ hostPath }) => !hostPath.includes('/kubernetes.io~empty-dir/'))
    const lasts = (path: string): boolean =>
      lasting.some(({ containerPath }) => `${path}/`.startsWith(`${containerPath.replace(/\/$/, '')}/`))
    const path = processes?.manualEdits.find((path) => !lasts(path))
    if (path)
      return `${describe(pod)} uses ${path}, which was written by hand, and its replacement would not have that.`
  }
  return undefined
}

/** The Deployment, StatefulSet, DaemonSet or ReplicaSet that would replace the pod. */
export function workloadOf(object: KubeObject, objects: Objects): KubeObject | undefined {
  const reference = controllerOf(object)
  if (reference?.apiVersion !== 'apps/v1') return undefined
  const { kind, name } = reference
  const owner = objects.get({
    group: 'apps',
    resource: `${kind.toLowerCase()}s`,
    namespace: object.metadata.namespace!,
    name,
  })
  return owner && kind === 'ReplicaSet' ? (workloadOf(owner, objects) ?? owner) : owner
}

function changedByHand(before: KubeObject, pod: Pod, selecting: readonly KubeObject[]): string | undefined {
  if (before.metadata.uid !== pod.metadata.uid) return undefined
  const field = changedFields(before, pod).find(({ path }) => path.startsWith('spec.'))
  if (field) return `${describe(pod)} was changed by hand, in ${field.path}, and its replacement would not be.`
  const matches = (selector: LabelSelector, labels: Labels | undefined): boolean =>
    matchesSelector(selectorOf(selector), labels)
  const dependent = selecting.find((object) =>
    selectorsOf(object, pod.metadata.namespace).some(
      (selector) => matches(selector, before.metadata.labels) !== matches(selector, pod.metadata.labels),
    ),
  )
  return (
    dependent &&
    `${describe(dependent)} depends on labels that were changed by hand on the pod ${pod.metadata.name}, ` +
      'and its replacement would have those of the pod template.'
  )
}

/** The selectors of a Service, budget or NetworkPolicy that can match pods of the namespace. */
function selectorsOf(object: KubeObject, namespace = object.metadata.namespace): LabelSelector[] {
  const isLocal = object.metadata.namespace === namespace
  const { spec = {} } = object as { spec?: Partial<NetworkPolicySpec> & { selector?: Labels } }
  const own =
    object.kind === 'Service' ? spec.selector && { matchLabels: spec.selector } : (spec.selector ?? spec.podSelector)
  const peers = [
    ...(spec.ingress ?? []).flatMap(({ from }) => from ?? []),
    ...(spec.egress ?? []).flatMap(({ to }) => to ?? []),
  ]
  return [
    ...(isLocal && own ? [own] : []),
    ...peers.flatMap(({ podSelector, namespaceSelector }) =>
      podSelector && (isLocal || namespaceSelector) ? [podSelector] : [],
    ),
  ]
}

function selectedRevision(object: KubeObject, before: KubeObject | undefined): string | undefined {
  const uses = (it: KubeObject | undefined, label: string): boolean =>
    it !== undefined && JSON.stringify(selectorsOf(it)).includes(`"${label}"`)
  const label = revisionLabels.find((label) => uses(object, label) && !uses(before, label))
  return label && `${describe(object)} selects pods by ${label}, which changes with the next rollout.`
}

function isAddressList({ kind }: KubeObject): boolean {
  return kind === 'NetworkPolicy' || kind === 'EndpointSlice' || kind === 'Endpoints'
}

function fixedAddress(object: KubeObject, { before }: StartEntry, pods: readonly Pod[]): string | undefined {
  // A wider range than /32 is not about one pod.
  const addressesIn = (it: object | undefined): readonly string[] =>
    JSON.stringify({ ...it, metadata: undefined, status: undefined }).match(/\b\d+(\.\d+){3}\b(?!\/(?!32)\d\d?")/g) ??
    []
  const old = addressesIn(before)
  const added = addressesIn(object).filter((address) => !old.includes(address))
  const pod = pods.find(({ spec, status }) => !spec?.hostNetwork && added.includes(status?.podIP ?? ''))
  return (
    pod &&
    `${describe(object)} names ${pod.status!.podIP}, the address of the pod ${pod.metadata.name}, ` +
      'and its replacement would get another.'
  )
}

/** A pod that still has what it read from an object that has since been changed or deleted. */
function staleConfiguration(entry: StartEntry, now: KubeObject | undefined, pods: readonly Pod[]): string | undefined {
  const kind = referenceKinds.get(entry.resource)
  if (!kind || entry.group !== '') return undefined
  const source = `${kind} ${entry.name}`
  for (const pod of pods.filter(({ metadata }) => metadata.namespace === entry.namespace)) {
    if ((!now || isBeingDeleted(now)) && needs(pod, entry))
      return `${describe(pod)} uses ${source}, which has been deleted, so its replacement could not start.`
    const read = entry.readBy?.[runOf(pod) ?? '']
    const key =
      read && readAtStart(pod, entry, { ...read, ...dataOf(now) }).find((key) => read[key] !== dataOf(now)[key])
    if (key) return `${describe(pod)} started before ${key} in ${source} was changed, so its replacement would differ.`
  }
  return undefined
}

const referenceKinds: ReadonlyMap<string, string> = new Map([
  ['configmaps', 'ConfigMap'],
  ['persistentvolumeclaims', 'PersistentVolumeClaim'],
  ['secrets', 'Secret'],
  ['serviceaccounts', 'ServiceAccount'],
])

/** Whether the pod refers to the object, and not as optional. */
function needs(pod: Pod, { resource, namespace, name }: StartEntry): boolean {
  const withoutOptional = JSON.stringify(pod.spec, (_, value: { optional?: boolean } | null) =>
    value?.optional ? undefined : value,
  )
  return referencesOf({ ...pod, spec: JSON.parse(withoutOptional) as Pod['spec'] }).has(
    `${resource}/${namespace}/${name}`,
  )
}
