import type { PodLane } from '../../../../preload/contract/topics/pod-lanes.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { kindOfKey } from '../../../api/machinery/component-record.ts'
import { factsOf, type RecordStore, type StoredRecord } from '../../observer/history/record-store.ts'
import { gone, type Standing } from '../../observer/history/standing.ts'
import { perObject } from '../../objects/memo.ts'

/** The kinds whose state is a result, in the order in which a story names what it waits for. */
export const resultKinds = [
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

/** How one of a story's objects last stood. */
export interface Entry {
  readonly object: ObjectKey
  readonly standing: Standing
  readonly record: StoredRecord
  readonly isOwned: boolean
  /** The user wrote it, a fault struck it, or it waited for what the story supplied. */
  readonly isTarget: boolean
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

/** How each object last stood in these records. */
export const lastEntries = perObject((records: readonly StoredRecord[]): readonly Entry[] => {
  const last = new Map<ObjectKey, Entry>()
  for (const entry of records.flatMap(entriesOf)) {
    const isTarget = entry.isTarget || last.get(entry.object)?.isTarget === true
    if (isTarget || resultKinds.includes(kindOfKey(entry.object))) last.set(entry.object, { ...entry, isTarget })
  }
  return [...last.values()]
})

/** A later story can take over an object that has not settled. */
export function followed(entry: Entry, store: RecordStore, at: number): Entry {
  let newest = entry
  for (const record of entry.standing.isSettled ? [] : store.naming(entry.object))
    if (record.order > newest.record.order && record.time <= at && !newest.standing.isSettled)
      newest = entriesOf(record).find(({ object }) => object === entry.object) ?? newest
  return { ...newest, isTarget: entry.isTarget }
}
