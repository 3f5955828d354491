import { addonLabel } from '../../../api/machinery/addon-label.ts'
import { rehearsalLimits, workloadKinds } from '../../../../preload/contract/rehearsal.ts'
import type { RehearsalTarget } from '../../../../preload/contract/rehearsal-window.ts'
import type { LabelSelector, PodTemplateSpec, RoleBinding, StatefulSet } from '../../../api/generated/types.ts'
import { kindFor } from '../../../api/kinds/registry.ts'
import { matchesLabels, matchesSelector, selectorOf, type Labels } from '../../../api/machinery/labels.ts'
import { controllerOf, parseGroupVersion, type Unstructured } from '../../../api/machinery/object.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import { gatewayGroup, LabReader, type KindName, type ObjectName, type SendRequest } from './lab-reader.ts'
import { gatewayReferences, routeTo } from './routes.ts'
import { withoutServerFields } from './server-fields.ts'

const core = (kind: string): KindName => ({ group: '', kind })
const rbacGroup = 'rbac.authorization.k8s.io'
const workloads = workloadKinds.map((kind) => ({ group: kind === 'Pod' ? '' : 'apps', kind }))
const routes = [
  { group: 'networking.k8s.io', kind: 'Ingress' },
  { group: gatewayGroup, kind: 'HTTPRoute' },
]
const systemNamespaces = ['kube-system', 'kube-public', 'kube-node-lease', 'local-path-storage']
/** A rehearsal's cluster has nodes and drivers of its own. */
const ownedByCluster = ['Node', 'CSIDriver']

/** The target's workloads and the objects that they need, as manifests. The lab is only read. */
export async function collectObjects(send: SendRequest, target: RehearsalTarget): Promise<Unstructured[]> {
  if (systemNamespaces.includes(target.namespace))
    throw new LabUsageError(`namespace ${target.namespace} belongs to the cluster itself, and cannot be rehearsed`)
  const collection = new Collection(new LabReader(send))
  for (const workload of await workloadsOf(collection.reader, target)) await collection.addWorkload(workload)
  await collection.addUnconnected(target)
  await collection.addRoutes(target)
  return collection.objects.map(withoutServerFields)
}

async function workloadsOf(reader: LabReader, target: RehearsalTarget): Promise<Unstructured[]> {
  const { namespace } = target
  if (target.type === 'workload') {
    const kind = workloads.find((each) => each.kind === target.kind)
    if (!kind) throw new LabUsageError(`a rehearsal takes a ${workloadKinds.join(', ')}, not a ${target.kind}`)
    const found = await reader.get({ ...kind, namespace, name: target.name })
    if (!found) throw new LabUsageError(`there is no ${target.kind} ${target.name} in namespace ${namespace}`)
    return [await topWorkload(reader, found)]
  }
  const isRelease = target.type === 'release'
  const lists = await Promise.all(workloads.map((kind) => reader.list(kind, isRelease ? undefined : namespace)))
  const found = lists.flat().filter((object) => {
    const { annotations = {}, deletionTimestamp } = object.metadata
    // An operator's workloads count, but not a Job's pods or what another workload manages.
    const owner = controllerOf(object)?.kind
    if (deletionTimestamp || owner === 'Job' || workloads.some(({ kind }) => kind === owner)) return false
    const release = [annotations['meta.helm.sh/release-namespace'], annotations['meta.helm.sh/release-name']]
    return !isRelease || (release[0] === namespace && release[1] === target.name)
  })
  const subject = isRelease ? `release ${target.name}` : `namespace ${namespace}`
  if (found.length === 0) throw new LabUsageError(`${subject} has no Deployment, StatefulSet, DaemonSet or Pod`)
  if (found.length > rehearsalLimits.workloadsMax)
    throw new LabUsageError(
      `${subject} has ${found.length} workloads, and a rehearsal takes at most ${rehearsalLimits.workloadsMax}`,
    )
  return found
}

/** A pod or ReplicaSet stands for the workload that manages it. */
async function topWorkload(reader: LabReader, object: Unstructured): Promise<Unstructured> {
  let top = object
  // Pod, ReplicaSet, Deployment. The bound also ends a cycle of owners.
  for (let level = 0; level < 2; level++) {
    const owner = controllerOf(top)
    const kind = workloads.find((each) => each.kind === owner?.kind)
    top = (kind && (await reader.get({ ...kind, namespace: top.metadata.namespace, name: owner!.name }))) ?? top
  }
  return top
}

class Collection {
  readonly reader: LabReader
  readonly #objects = new Map<string, Unstructured>()

  constructor(reader: LabReader) {
    this.reader = reader
  }

  get objects(): Unstructured[] {
    return [...this.#objects.values()]
  }

  async addWorkload(workload: Unstructured): Promise<void> {
    const { namespace = '', name } = workload.metadata
    const template = (workload.kind === 'Pod' ? workload : specOf(workload)['template']) as PodTemplateSpec
    const { labels } = template.metadata ?? {}
    const selects = (selector: unknown): boolean => matchesSelector(selectorOf(selector as LabelSelector), labels)
    await this.#addNamed({ ...core('Namespace'), name: namespace })
    for (const kind of ['LimitRange', 'ResourceQuota']) await this.#addAll(core(kind), namespace)
    await this.#addPodNeeds(namespace, template)
    for (const { spec } of (workload as StatefulSet).spec?.volumeClaimTemplates ?? [])
      await this.#addNamed({ group: 'storage.k8s.io', kind: 'StorageClass', name: spec?.storageClassName ?? '' })
    await this.#add(workload)
    await this.#addAll(core('Service'), namespace, ({ selector = {} }) => {
      return Object.keys(selector as Labels).length > 0 && matchesLabels(selector as Labels, labels)
    })
    await this.#addAll({ group: 'policy', kind: 'PodDisruptionBudget' }, namespace, ({ selector }) => selects(selector))
    await this.#addAll({ group: 'networking.k8s.io', kind: 'NetworkPolicy' }, namespace, ({ podSelector = {} }) =>
      selects(podSelector),
    )
    await this.#addAll({ group: 'autoscaling', kind: 'HorizontalPodAutoscaler' }, namespace, ({ scaleTargetRef }) => {
      const scaled = scaleTargetRef as ObjectName
      return scaled.kind === workload.kind && scaled.name === name
    })
  }

  /** The target's Services that lead to none of its workloads, and that the report must account for. */
  async addUnconnected(target: RehearsalTarget): Promise<void> {
    const { namespace } = target
    const services = await this.reader.list(core('Service'), namespace)
    const owners = (await Promise.all(workloads.map((kind) => this.reader.list(kind, namespace)))).flat()
    for (const service of services.filter((each) => belongsTo(target, each))) {
      const selector = (specOf(service)['selector'] ?? {}) as Labels
      const selects = (owner: Unstructured): boolean =>
        matchesLabels(selector, ((specOf(owner)['template'] ?? owner) as PodTemplateSpec).metadata?.labels)
      if (target.type === 'namespace' || !owners.some(selects)) await this.#add(service)
    }
  }

  /** Call last: a route keeps its rules for the collected Services, and if it is the target's, for missing ones. */
  async addRoutes(target: RehearsalTarget): Promise<void> {
    const existing = (await this.reader.list(core('Service'), target.namespace)).map(({ metadata }) => metadata.name)
    for (const route of (await Promise.all(routes.map((kind) => this.reader.list(kind)))).flat()) {
      const isKept = (namespace: string, name: string): boolean =>
        this.#objects.has(`Service/${namespace}/${name}`) ||
        (belongsTo(target, route) && namespace === target.namespace && name !== '' && !existing.includes(name))
      const part = routeTo(route, isKept)
      if (part) await this.#add(part)
    }
    if (!this.objects.some(({ kind }) => kind === 'HTTPRoute')) return
    for (const { metadata } of this.objects.filter(({ kind }) => kind === 'Namespace'))
      await this.#addAll({ group: gatewayGroup, kind: 'ReferenceGrant' }, metadata.name)
  }

  async #addPodNeeds(namespace: string, { spec }: PodTemplateSpec): Promise<void> {
    const { serviceAccountName: account = 'default', priorityClassName = '', runtimeClassName = '' } = spec ?? {}
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: '', namespace }, spec }
    for (const name of referencesOf(pod)) await this.#addNamed(name)
    await this.#addNamed({ group: 'scheduling.k8s.io', kind: 'PriorityClass', name: priorityClassName })
    await this.#addNamed({ group: 'node.k8s.io', kind: 'RuntimeClass', name: runtimeClassName })
    for (const kind of ['RoleBinding', 'ClusterRoleBinding'])
      for (const binding of await this.reader.list({ group: rbacGroup, kind }, namespace)) {
        const { subjects = [] } = binding as unknown as RoleBinding
        const binds = subjects.some(
          (each) =>
            each.kind === 'ServiceAccount' && each.name === account && (each.namespace ?? namespace) === namespace,
        )
        if (binds) await this.#add(binding)
      }
  }

  async #addAll(kind: KindName, namespace = '', wanted = (_spec: Record<string, unknown>) => true): Promise<void> {
    for (const object of await this.reader.list(kind, namespace)) if (wanted(specOf(object))) await this.#add(object)
  }

  async #addNamed(name: ObjectName): Promise<void> {
    const found = ownedByCluster.includes(name.kind) ? undefined : await this.reader.get(name)
    if (found) await this.#add(found)
  }

  async #add(object: Unstructured): Promise<void> {
    const { namespace = '', name } = object.metadata
    const key = `${object.kind}/${namespace}/${name}`
    if (this.#objects.has(key) || isCreatedByCluster(object)) return
    this.#objects.set(key, object.kind === 'Pod' ? unscheduled(object) : object)
    if (namespace) await this.#addNamed({ ...core('Namespace'), name: namespace })
    if (object.kind !== 'PersistentVolume') for (const each of referencesOf(object)) await this.#addNamed(each)
  }
}

/** For a Service or route that leads nowhere. A workload's is known only by having its name. */
function belongsTo(target: RehearsalTarget, { metadata: { namespace, name, annotations } }: Unstructured): boolean {
  if (namespace !== target.namespace) return false
  if (target.type === 'namespace') return namespace !== 'default' || name !== 'kubernetes'
  return target.name === (target.type === 'release' ? annotations?.['meta.helm.sh/release-name'] : name)
}

function specOf(object: Unstructured): Record<string, unknown> {
  return (object['spec'] ?? {}) as Record<string, unknown>
}

function referencesOf(object: Unstructured): readonly ObjectName[] {
  const { group } = parseGroupVersion(object.apiVersion)
  if (group === gatewayGroup) return gatewayReferences(object)
  return kindFor(group, object.kind)?.relations(object) ?? []
}

/** Whether a rehearsal's cluster makes this object itself. */
function isCreatedByCluster(object: Unstructured): boolean {
  const { name = '', labels = {}, annotations = {} } = object.metadata
  if (labels['kubernetes.io/bootstrapping'] || labels[addonLabel]) return true
  if (object.kind === 'PersistentVolume') return annotations['pv.kubernetes.io/provisioned-by'] !== undefined
  if (object.kind === 'ConfigMap') return name === 'kube-root-ca.crt'
  if (object.kind === 'ServiceAccount') return name === 'default'
  if (object.kind === 'PriorityClass') return name.startsWith('system-')
  return object.kind === 'Namespace' && (name === 'default' || systemNamespaces.includes(name))
}

/** Removes what admission and the scheduler added to a pod. */
function unscheduled(pod: Unstructured): Unstructured {
  const added = ['nodeName', 'priority', 'preemptionPolicy', 'overhead', 'ephemeralContainers']
  return { ...pod, spec: Object.fromEntries(Object.entries(specOf(pod)).filter(([field]) => !added.includes(field))) }
}
