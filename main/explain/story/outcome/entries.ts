/** The last state of each object in a story. */
import type { PodLane } from '../../../../preload/contract/topics/pod-lanes.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { kindOfKey, namespaceOfKey } from '../../../api/machinery/component-record.ts'
import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import { factsOf, type RecordStore, type StoredRecord } from '../../observer/history/record-store.ts'
import { gone, type Standing } from '../../observer/history/standing.ts'
import { perObject } from '../../objects/memo.ts'

/** The kinds whose state is a result, in the order in which a story names what it waits for. */
const resultKinds = [
  'Node',
  'Pod',
  'PersistentVolumeClaim',
  'Job',
  'HorizontalPodAutoscaler',
  'CronJob',
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
]

/** One of a story's objects, with its last status and the record that reported it. */
export interface Entry {
  readonly object: ObjectKey
  readonly standing: Standing
  readonly record: StoredRecord
  readonly isOwned: boolean
  /** The user wrote it, a fault struck it, it waited for what the story supplied, or it is the story's subject. */
  readonly isTarget: boolean
}

export const isNode = (object: ObjectKey): boolean => kindOfKey(object) === 'Node'
export const isSystemObject = (object: ObjectKey): boolean =>
  isSystemNamespace(namespaceOfKey(object)) || object.endsWith('/default/kubernetes')
export const isFailed = ({ standing }: Entry): boolean => standing.mark === 'failed'

/** Tests whether the user's own request removed a pod at once, where the kubelet would normally confirm its stop first. */
export const isForceDeleted = ({ object, standing, record: { request } }: Entry): boolean =>
  kindOfKey(object) === 'Pod' && standing === gone && !!request?.userRoot && request.span.attributes.verb === 'delete'

/** Returns the place of the entry's kind in `resultKinds`. Any other kind comes last. */
export function kindRank({ object }: Entry): number {
  const index = resultKinds.indexOf(kindOfKey(object))
  return index < 0 ? resultKinds.length : index
}

export const isWorkload = (entry: Entry): boolean =>
  entry.standing !== gone && kindRank(entry) > resultKinds.indexOf('PersistentVolumeClaim')
export const isWorkloadOrPod = (entry: Entry): boolean => isWorkload(entry) || kindOfKey(entry.object) === 'Pod'

/** Tests whether the entry is something that the user changed, or one of the user's workloads that this affected. */
export function isResult({ object, standing, isOwned, isTarget }: Entry): boolean {
  if (!resultKinds.includes(kindOfKey(object))) return false
  if (isOwned) return isTarget && kindOfKey(object) === 'Pod'
  return isTarget || (standing !== gone && !isSystemObject(object))
}

function laneStanding({ action, outcome, stages, shutdown }: PodLane): Standing {
  if (outcome === 'removed') return gone
  if (action === 'kill' && shutdown?.containers.some(({ exit }) => !exit))
    return { mark: 'failed', sentence: 'the kubelet is restarting a container', isSettled: false }
  if (outcome === 'ready') return { mark: 'running', sentence: 'ready', isSettled: true }
  const stage = stages.find(({ state }) => state === 'failed')
  return { mark: stage ? 'failed' : 'pending', sentence: stage?.label ?? outcome, isSettled: false }
}

function entriesOf(record: StoredRecord): Entry[] {
  const { request, standing, objects } = record
  // A Service's address is allocated by an earlier write of the same request.
  if (request)
    return request.writes
      .filter(({ kind }) => kind !== 'IPAddress')
      .flatMap(({ object, standing, owner }) =>
        standing ? { object, standing, record, isOwned: owner !== undefined, isTarget: !!request.userRoot } : [],
      )
  // Only the kubelet knows of a restart in progress, or of a static pod while the API server is down.
  const lane = record.kind === 'pod-lane' ? factsOf(record as StoredRecord<'pod-lane'>) : undefined
  const isRestart = lane?.action === 'kill' || (lane?.action === 'restart' && lane.outcome === 'ready')
  const own = lane && (lane.static || isRestart) ? laneStanding(lane) : standing
  const isTarget = lane?.static ?? true
  const isOwned = !isTarget || (record.kind === 'handover' && objects[0]!.startsWith('ReplicaSet/'))
  return own && objects[0] ? [{ object: objects[0], standing: own, record, isOwned, isTarget }] : []
}

/** Returns each object's last entry in these records. */
export const lastEntries = perObject((records: readonly StoredRecord[]): readonly Entry[] => {
  const last = new Map<ObjectKey, Entry>()
  for (const entry of records.flatMap(entriesOf)) {
    const isTarget = entry.isTarget || last.get(entry.object)?.isTarget === true
    if (isTarget || resultKinds.includes(kindOfKey(entry.object))) last.set(entry.object, { ...entry, isTarget })
  }
  return [...last.values()]
})

/** Follows an object that has not settled into later stories, until it settles. */
export function followed(entry: Entry, store: RecordStore, at: number): Entry {
  let newest = entry
  for (const record of entry.standing.isSettled ? [] : store.naming(entry.object))
    if (record.order > newest.record.order && record.time <= at && !newest.standing.isSettled)
      newest = entriesOf(record).find(({ object }) => object === entry.object) ?? newest
  return { ...newest, isTarget: entry.isTarget }
}
