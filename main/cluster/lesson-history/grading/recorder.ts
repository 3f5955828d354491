import type { ObjectChange } from '../../../api/contracts/object-change.ts'
import type { Pod } from '../../../api/generated/types.ts'
import { controllerOf, parseGroupVersion, type KubeObject } from '../../../api/machinery/object.ts'
import type { RequestContext } from '../../../control-plane/apiserver/pipeline/request-context.ts'
import { dataOf, readAtStart, runOf } from './configuration.ts'
import { changedFields } from './fields.ts'
import { rbacGroup, type Objects } from './objects.ts'
import type { StartEntry, StartState } from './start-state.ts'

/** Records of what happened, and bookkeeping that components keep up to date. */
const transient = new Set(
  'events leases certificatesigningrequests ipaddresses volumeattachments controllerrevisions csinodes'.split(' '),
)
/** Without a declaration, only `newImages` reads the start. */
const serving = new Set(
  'pods deployments replicasets statefulsets daemonsets replicationcontrollers jobs cronjobs services ingresses httproutes'.split(
    ' ',
  ),
)

/** Notes an object's first change, if it can matter to a grade. `start` is called only then, as most writes cannot. */
export function recordStart(
  start: () => StartState | undefined,
  objects: () => Objects | undefined,
  context: RequestContext,
  isUserRequest: boolean,
  resource: string,
  { before, after }: ObjectChange,
): void {
  const object = (before ?? after)!
  if (transient.has(resource) || (resource === 'endpoints' && isMaintained(object))) return
  const { group } = parseGroupVersion(object.apiVersion ?? '')
  const byUser = isUserRequest && context.record?.attributes?.resource === resource
  const isOwned = controllerOf(object) !== undefined
  let change: Pick<StartEntry, 'before' | 'cause'>
  if (isOwned) {
    if (!before || !after || after.metadata.deletionTimestamp) return
    if (!controllerOf(after) && (resource === 'pods' || resource === 'replicasets'))
      change = { before, cause: 'orphaned' }
    else if (byUser && resource === 'pods') change = { before }
    else return
  } else if (!before) change = {}
  else if (byUser) change = { before }
  // An aggregated role changes the rights of its subjects.
  else if (group === rbacGroup && context.record) change = { before, cause: 'controller' }
  // A setup that deletes a namespace also deletes what the user has changed in it.
  else if (!after && start()?.isSettingUp) change = { before }
  else return

  const state = start()
  if (!state || (state.isOpen && !serving.has(resource))) return
  const key = { group, resource, namespace: object.metadata.namespace ?? '', name: object.metadata.name! }
  const known = state.get(key)
  if (state.isSettingUp) {
    if (known?.before || !before) state.delete(key)
    return
  }
  // A StatefulSet's next pod has the same name.
  const isKnown = known && (!isOwned || (known.before?.metadata.uid === object.metadata.uid && !change.cause))
  let entry: StartEntry = isKnown ? known : { ...key, ...change }
  if (byUser && entry.cause === 'controller') entry = { ...entry, cause: undefined }
  if (byUser && entry.before && !isOwned) {
    const edited = isKnown && !known.cause ? known.edited : []
    const paths = before && after && !after.metadata.deletionTimestamp && changedFields(before, after)
    entry = {
      ...entry,
      edited: edited && paths ? [...new Set([...edited, ...paths.map(({ path }) => path)])] : undefined,
    }
  }
  if (before && byUser && group === '' && (resource === 'configmaps' || resource === 'secrets')) {
    const readers = (objects()?.list<Pod>('', 'pods', key.namespace) ?? []).filter(
      (pod) => controllerOf(pod) && readAtStart(pod, key, dataOf(before)).length > 0,
    )
    const runs = readers.map(runOf).filter((run) => run !== undefined)
    const readBy = Object.fromEntries(runs.map((run) => [run, entry.readBy?.[run] ?? dataOf(before)]))
    if (runs.length > 0) entry = { ...entry, readBy }
  }
  if (entry !== known) state.set(entry)
}

function isMaintained({ metadata }: KubeObject): boolean {
  return metadata.labels?.['endpoints.kubernetes.io/managed-by'] !== undefined
}
