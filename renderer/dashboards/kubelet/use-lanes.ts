import { computed, reactive } from 'vue'
import { targetId } from '../../../preload/contract/debugger.ts'
import { machineOf } from '../../../preload/contract/process-id.ts'
import type { PodLane } from '../../../preload/contract/topics/pod-lanes.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useRecords, type Part } from '../../shared/stores/part.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import { useWork } from '../../shared/stores/work.ts'
import { useNodeRecords } from '../node/use-node-records.ts'
import type { WorkRequest } from '../node/use-work-request.ts'
import type { DrawnRecord } from '../picture/drawn-record.ts'
import { useStepTime } from '../picture/use-step-time.ts'
import { laneKey, relayOf, type Relay } from './lane-story.ts'

/** Reactive, so do not destructure it. */
export interface Lanes {
  /** The node's pods at the drawn time, and the shown one even if it is gone. */
  readonly all: readonly PodLane[]
  /** The work that is drawn. Without it, the lanes are drawn as they stand. */
  readonly record: DrawnRecord | undefined
  /** The pod that the sentence is about. */
  readonly shown: PodLane | undefined
  /** The request that the kubelet served, if that is the drawn work. */
  readonly relay: Relay | undefined
  /** The uids of the pods that the kubelet worked on for the subject. */
  readonly worked: ReadonlySet<string>
  readonly isLoading: boolean
  /** The history lacks some of the node's pods at the viewed time. */
  readonly isIncomplete: boolean
}

/** `pressed` gives the uid of a pod whose lane the user pressed. */
export function useLanes(
  part: Part<'pod-lane'>,
  request: WorkRequest,
  machine: () => string,
  pressed: () => string | undefined,
): Lanes {
  const cluster = useCluster()
  const debug = useDebugger()
  const work = useWork()
  const own = useNodeRecords(part, 'pod-lane', machine)
  const topic = useTopic(() => `kubelet@${machine()}`, 'lanes')
  const stepTime = useStepTime('kubelet')
  const served = computed(() => {
    const relay = request.record && relayOf(request.record)
    return relay?.machine === machine() ? { relay, record: request.record } : undefined
  })
  const earlierTime = computed(() => {
    const record = served.value?.record ?? own.shown
    return record && work.isEarlier ? (stepTime.value ?? record.time) : undefined
  })
  const isThen = computed(() => !isAvailable('observe.topic') || earlierTime.value !== undefined)
  const past = useRecords(() =>
    isThen.value ? { kinds: ['pod-lane' as const], machine: machine(), at: earlierTime.value, limit: 200 } : undefined,
  )
  const assigned = computed(() => cluster.podsByNode.get(machine()) ?? [])
  const standing = computed((): readonly PodLane[] => {
    if (!isThen.value) return (topic.value.value ?? []).filter(({ outcome }) => outcome !== 'removed')
    // A kubelet that was down has recorded no deletions.
    const uids = new Set(assigned.value.map(({ metadata }) => metadata.uid))
    return past.records
      .filter(({ process }) => machineOf(process) === machine())
      .map(({ facts }) => facts)
      .filter(
        ({ uid, outcome, static: isStatic }) =>
          outcome !== 'removed' && (isStatic || uids.has(uid) || earlierTime.value !== undefined),
      )
  })
  const target = computed(() => targetId('kubelet', machine()))
  const heldPod = computed(() => {
    const pod = (debug.stepsOf(target.value)[0]?.item ?? debug.holdOf(target.value)?.items[0])?.object
    return pod ? `${pod.namespace}/${pod.name}` : undefined
  })
  const named = (key: string | undefined): PodLane | undefined =>
    standing.value.findLast((each) => laneKey(each) === key)

  /** Replaces a pod's unfinished or failed state with the state that it has reached since. */
  function carriedOn(lane: PodLane): PodLane {
    const isOpen = !isThen.value && !lane.shutdown && lane.outcome !== 'ready'
    return (isOpen && standing.value.find(({ uid, shutdown }) => uid === lane.uid && !shutdown)) || lane
  }
  const drawn = computed((): { lane?: PodLane | undefined; record?: DrawnRecord | undefined; relay?: Relay } => {
    if (own.isLoading || request.isLoading) return {}
    const other = standing.value.find(({ uid }) => uid === pressed() && uid !== own.shown?.facts.uid)
    if (other) {
      const records = earlierTime.value === undefined ? own.records : past.records
      return { lane: other, record: records.findLast(({ facts }) => facts.uid === other.uid) }
    }
    if (served.value) return { ...served.value, lane: named(served.value.relay.pod) }
    if (own.shown) return { lane: carriedOn(own.shown.facts), record: own.shown }
    return { lane: named(own.pod) ?? named(heldPod.value) ?? standing.value.find(({ outcome }) => outcome === 'stuck') }
  })
  return reactive({
    all: computed(() => {
      const lanes = new Map(standing.value.map((lane) => [lane.uid, lane]))
      if (drawn.value.lane) lanes.set(drawn.value.lane.uid, drawn.value.lane)
      return [...lanes.values()]
    }),
    record: computed(() => drawn.value.record),
    shown: computed(() => drawn.value.lane),
    relay: computed(() => drawn.value.relay),
    worked: computed(() => new Set(work.isEarlier || served.value ? [] : own.records.map(({ facts }) => facts.uid))),
    isLoading: computed(
      () => own.isLoading || request.isLoading || (isThen.value ? past.isLoading : topic.state.value === 'loading'),
    ),
    isIncomplete: computed(
      () => !isAvailable('observe.topic') && past.partial && standing.value.length < assigned.value.length,
    ),
  })
}
