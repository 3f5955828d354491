/** What the cluster does by itself that is worth an entry in Lately, read from a component's write. */
import type { Happening } from '../../../../preload/contract/history.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import type { Pod } from '../../../api/generated/types.ts'
import { nameOfKey, objectKey } from '../../../api/machinery/component-record.ts'
import { evictionMessage, podCondition } from '../../../api/machinery/pod.ts'
import { workloadKey } from '../../../api/machinery/workloads.ts'
import type { RecordStore } from './record-store.ts'
import type { WriteFacts } from './write-facts.ts'

/** One occurrence of a happening. */
export type HappeningOccurrence = Pick<Happening, 'type' | 'object' | 'workload' | 'title'>

/** By the reason of the DisruptionTarget condition. */
const disruptions: Readonly<Record<string, 'evicted' | 'preempted'>> = {
  EvictionByEvictionAPI: 'evicted',
  DeletionByTaintManager: 'evicted',
  PreemptionByScheduler: 'preempted',
}

function disruptionOf(pod: Pod | undefined): 'evicted' | 'preempted' | undefined {
  if (!pod) return undefined
  if (evictionMessage(pod) !== undefined) return 'evicted'
  const { status, reason = '' } = podCondition(pod, 'DisruptionTarget') ?? {}
  return status === 'True' ? disruptions[reason] : undefined
}

type Predicate = readonly [type: Happening['type'], words: string]

function podPredicate({ object, effect, change }: WriteFacts): Predicate | undefined {
  const disruption = disruptionOf(change?.after as Pod | undefined)
  // The containers of an evicted pod exit too, which is no crash.
  if (disruption) return disruptionOf(change?.before as Pod | undefined) ? undefined : ['evicted', disruption]
  if (effect.type === 'exited')
    return ['crashed', effect.reason === 'OOMKilled' ? 'OOMKilled' : effect.exitCode === 0 ? 'exited' : 'crashed']
  if (effect.type !== 'phase') return undefined
  if (effect.phase === 'Failed') return ['failed', 'failed']
  // A node that fails takes all its system pods with it.
  return effect.phase === 'not ready' && !object.startsWith('Pod/kube-system/') ? ['unready', 'not Ready'] : undefined
}

function predicateOf(write: WriteFacts): Predicate | undefined {
  const { kind, owner, effect } = write
  if (kind === 'Pod') return podPredicate(write)
  if (effect.type === 'scaled' && effect.isAutoscaled) return ['scaled', `scaled to ${effect.to}`]
  if (effect.type === 'created' && kind === 'Job' && owner?.startsWith('CronJob/')) return ['ran', 'ran']
  if (effect.type === 'warning' && effect.reason === 'Unhealthy') return ['probe-failed', 'failed a probe']
  if (effect.type !== 'node') return undefined
  if (effect.state === 'Ready') return ['recovered', 'Ready']
  return ['unready', effect.state.endsWith('Pressure') ? `under ${effect.state}` : 'NotReady']
}

function workloadOf({ object, kind, owner, effect, change, isMirror }: WriteFacts, store: RecordStore): ObjectKey {
  if (isMirror || effect.type === 'scaled') return object
  if (effect.type === 'created') return owner ?? object
  // After a restart, the history knows no owner of a ReplicaSet.
  const pod = kind === 'Pod' ? change?.after : undefined
  const [namespace, podsKind, name] = pod ? workloadKey(pod.metadata).split('/') : []
  const nearest = podsKind === 'Deployment' ? objectKey(podsKind, `${namespace}/${name}`) : (owner ?? object)
  return store.ownersOf(nearest).at(-1) ?? nearest
}

export function occurrenceOf(write: WriteFacts, store: RecordStore): HappeningOccurrence | undefined {
  const predicate = predicateOf(write)
  if (!predicate) return undefined
  const workload = workloadOf(write, store)
  return { type: predicate[0], object: write.object, workload, title: `${nameOfKey(workload)} ${predicate[1]}` }
}

export const electionOf = (program: string, object: ObjectKey): HappeningOccurrence => ({
  type: 'elected',
  object,
  workload: object,
  title: `${program} elected a leader`,
})

const happeningsMax = 30
/** A pod that is evicted stops being Ready first, by at most about its grace period. */
const evictionMs = 60_000

/** Adds an occurrence to a story's happenings, which are oldest first. A repeat is counted. */
export function withOccurrence(
  known: readonly Happening[],
  occurrence: HappeningOccurrence,
  time: number,
): Happening[] {
  const same = known.find(({ title, workload }) => title === occurrence.title && workload === occurrence.workload)
  const happening = { ...occurrence, time, firstAt: same?.firstAt ?? time, count: (same?.count ?? 0) + 1 }
  const isPartOfIt = (each: Happening): boolean =>
    occurrence.type === 'evicted' &&
    each.type === 'unready' &&
    each.object === occurrence.object &&
    time - each.firstAt < evictionMs &&
    each.count === 1
  return [...known.filter((each) => each !== same && !isPartOfIt(each)), happening].slice(-happeningsMax)
}
