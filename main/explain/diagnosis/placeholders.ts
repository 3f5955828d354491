/** Keeps what a placeholder does out of the findings, since it says nothing about the application. */
import type { FailingCall } from '../../../preload/contract/evidence.ts'
import type { PlaceholderContainer } from '../../../preload/contract/images.ts'
import { groupBy } from '../objects/group-by.ts'
import { perObject } from '../objects/memo.ts'
import type { Snapshot, Stored } from './snapshot.ts'
import { grantsOf } from './calls/forbidden.ts'
import { serviceAccountName } from '../../api/kinds/rbac/subjects.ts'
import { nearestName } from '../../api/machinery/nearest-name.ts'
import { code, type Diagnosis } from './diagnosis.ts'
import { workloadOf } from './suspects.ts'
import { referenceTo, type ApiObject } from '../objects/object.ts'
import type { Assumption, PodAssumption } from '../../api/machinery/assumption.ts'
import { prose } from '../../text/marked-text.ts'

const byPod = perObject((all: readonly PlaceholderContainer[]) =>
  groupBy(all, ({ namespace, pod }) => [`${namespace}/${pod}`]),
)

const byPodUid = perObject((all: readonly PodAssumption[]) => groupBy(all, ({ podUid }) => [podUid]))

export function recordsOf({ metadata }: Stored<'Pod'>, snapshot: Snapshot): readonly PodAssumption[] {
  const all = snapshot.sources.lab()?.assumptions
  return (all && byPodUid(all).get(metadata.uid ?? '')) ?? []
}

/** Whether one of a pod's containers is a placeholder. Init containers do not count. */
export function runsPlaceholder(
  { metadata, spec }: Stored<'Pod'>,
  snapshot: Snapshot,
  containers = spec?.containers ?? [],
): boolean {
  const all = snapshot.sources.lab()?.placeholders
  const own = all?.length ? byPod(all).get(`${metadata.namespace}/${metadata.name}`) : undefined
  return own?.some(({ container }) => containers.some(({ name }) => name === container)) ?? false
}

/** A port that no container declares is taken to be the first one's. */
export function isPlaceholderPort(pod: Stored<'Pod'>, port: number, snapshot: Snapshot): boolean {
  const containers = pod.spec?.containers ?? []
  const declaring = containers.filter(({ ports }) => ports?.some(({ containerPort }) => containerPort === port))
  return runsPlaceholder(pod, snapshot, declaring.length > 0 ? declaring : containers.slice(0, 1))
}

/** Undefined if a placeholder failed the call. One that stopped on its way to a placeholder had the right port. */
export function withoutPlaceholder(call: FailingCall, snapshot: Snapshot): FailingCall | undefined {
  const { failure, caller } = call
  if (failure.type === 'login' && failure.reason === 'not-http') {
    const server = snapshot.get('Pod', failure.target.name, failure.target.namespace)
    return server && runsPlaceholder(server, snapshot) ? undefined : call
  }
  if (caller.type === 'client' || !('destination' in failure) || !failure.target) return call
  const { target, destination, protocol } = failure
  const behind = failure.type === 'http' && failure.proxied?.outcome === 'forwarded' && failure.proxied.backend
  const backend = behind && snapshot.get('Pod', behind.name, behind.namespace)
  if (backend && runsPlaceholder(backend, snapshot) && 'outcome' in failure && failure.outcome !== 'no-answer')
    return undefined
  const pod = snapshot.get('Pod', target.name, target.namespace)
  if (!pod || !isPlaceholderPort(pod, destination.port, snapshot)) return call
  if (failure.type === 'http' || failure.obstacle.type === 'no-listener') return undefined
  return { ...call, failure: { ...failure, listening: [{ ...destination, protocol }] } }
}

type Binding = Stored<'RoleBinding'> | Stored<'ClusterRoleBinding'>

const byAccount = perObject((bindings: readonly Binding[]) =>
  groupBy(bindings, ({ metadata, subjects = [] }) =>
    subjects.map(({ namespace = metadata.namespace, name }) => `${namespace}/${name}`),
  ),
)

/** Those that name the pod's service account, and apply in its namespace. */
export function bindingsOf({ metadata: { namespace }, spec }: Stored<'Pod'>, snapshot: Snapshot): Binding[] {
  return [snapshot.list('RoleBinding', namespace), snapshot.list('ClusterRoleBinding')].flatMap(
    (list) => byAccount(list).get(`${namespace}/${spec?.serviceAccountName ?? 'default'}`) ?? [],
  )
}

/** Whether a binding of the pod's own service account lets it create such objects in its namespace. */
export function mayCreate(
  pod: Stored<'Pod'>,
  type: { readonly group: string; readonly resource: string },
  snapshot: Snapshot,
): boolean {
  const { namespace = '' } = pod.metadata
  const account = pod.spec?.serviceAccountName ?? 'default'
  const own = bindingsOf(pod, snapshot)
  const request = { ...type, verb: 'create', isResource: true, subresource: '', namespace, name: '', path: '' }
  return grantsOf(own, snapshot).allows({ name: serviceAccountName(namespace, account), groups: [] }, request)
}

const podMakers = [
  { group: '', resource: 'pods' },
  { group: 'apps', resource: 'deployments' },
  { group: 'apps', resource: 'statefulsets' },
]
/** Objects that were created this close together belong to one installation. */
export const installationMs = 120_000
export const createdAt = ({ metadata }: ApiObject): number => Date.parse(metadata.creationTimestamp ?? '')

/** Blames no one for pods or a ConfigMap that never existed, if a placeholder of the same installation may create them. */
export function withPlaceholderMaker<T extends Diagnosis>(diagnosis: T, snapshot: Snapshot): T {
  const { origin, missing, history, cause, suspects = [] } = diagnosis
  const lacksPods = diagnosis.code === 'no-matching-pods' && origin.kind === 'Service' && suspects.length < 2
  const { namespace } = origin.metadata
  const lacksMap = missing?.kind === 'ConfigMap' && !nearestName(missing.name, snapshot.names('ConfigMap', namespace))
  const isChanged = history?.worked || (history?.change && history.change.verb !== 'created')
  if ((!lacksPods && !lacksMap) || isChanged) return diagnosis
  const types = lacksPods ? podMakers : [{ group: '', resource: 'configmaps' }]
  const maker = snapshot.sources.lab()?.placeholders.find((each) => {
    const pod = each.namespace === namespace && snapshot.get('Pod', each.pod, namespace)
    const isOfSame = pod && Math.abs(createdAt(workloadOf(pod, snapshot)) - createdAt(origin)) < installationMs
    return isOfSame && types.some((type) => mayCreate(pod, type, snapshot))
  })
  if (!maker) return diagnosis
  const lack = prose`The image ${code(maker.image)} may be meant to create ${lacksPods ? 'the pods' : 'the ConfigMap'}, but here it runs as a placeholder, which creates nothing.`
  const { target, field = 'spec.selector' } = suspects[0] ?? {}
  const assumption: Assumption = {
    kind: 'missing-object',
    object: target && 'kind' in target ? target : referenceTo(origin),
    field,
    image: maker.image,
    detail: lacksPods ? 'the selected pods' : `ConfigMap ${missing?.name}`,
  }
  return {
    ...diagnosis,
    assumption,
    warning: true,
    cause: prose`${cause} ${lack}`,
    suspects: undefined,
    history: undefined,
  }
}
