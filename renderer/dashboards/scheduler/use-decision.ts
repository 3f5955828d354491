import { computed, reactive, watch } from 'vue'
import { machineOf } from '../../../preload/contract/process-id.ts'
import type { Decision } from '../../../preload/contract/topics/scheduler.ts'
import type { WorkItem } from '../../../preload/contract/work.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useRecords, type Part } from '../../shared/stores/part.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useWork } from '../../shared/stores/work.ts'
import type { DrawnRecord } from '../picture/drawn-record.ts'

export interface PlacedPod {
  /** `namespace/name`. */
  readonly pod: string
  readonly uid: string
  readonly node: string
  readonly item: WorkItem
}

/** The decision that the dashboard shows. Reactive, so do not destructure it. */
export interface ShownDecision {
  /** Absent while the picture draws the present. */
  readonly decision: Decision | undefined
  readonly record: DrawnRecord | undefined
  /** Where the history's decision was made. */
  readonly machine: string | undefined
  readonly isLoading: boolean
  /** The user chose it, in the story or in the list of decisions. */
  readonly isChosen: boolean
  /** The first pods that were given a node for the subject. The system's count only if the user has none. */
  readonly placed: readonly PlacedPod[]
  readonly placedCount: number
}

/** The decision in the route, else the user's pick, the story's step, a held scheduler's step, or the subject's. */
export function useDecision(part: Part<'decision'>, logged: () => readonly Decision[]): ShownDecision {
  const debug = useDebugger()
  const navigation = useNavigation()
  const player = usePlayer()
  const work = useWork()
  const routed = computed(() => logged().find(({ id }) => String(id) === navigation.place.path[0]))
  const isOwnStep = computed(() => player.step?.component === 'scheduler')
  const isAskedFor = computed(() => isOwnStep.value || work.picked !== undefined)
  const lastStep = computed(() => debug.stepsOf('scheduler')[0])
  watch([() => part.position, () => lastStep.value?.id, () => part.hasSubject], (_, [, , hadSubject]) => {
    if (hadSubject && navigation.place.path.length > 0) navigation.replace({ ...navigation.place, path: [] })
  })
  const stepped = useRecords(() => (lastStep.value ? { kinds: ['decision'], limit: 1 } : undefined))

  const attempts = computed(() => work.steps.filter(({ pick }) => pick.kind === 'decision'))
  /** A pod that got no node matters most, and then the pod that stands for the subject. */
  const mainItem = computed(() => {
    const ofLead = attempts.value.find(({ pick }) => pick.key === part.focus.at(-1)?.key)
    return attempts.value.find(({ note }) => !note) ?? ofLead ?? attempts.value[0]
  })
  // Decisions are large, so the part has only the last few.
  const inPart = computed(() => [...part.focus, ...part.records].find(({ key }) => key === mainItem.value?.pick.key))
  const fetched = useRecords(() => {
    const isMissing = !isAskedFor.value && !part.isLoading && !inPart.value
    return isMissing && mainItem.value ? { kinds: ['decision'], pick: mainItem.value.pick, limit: 1 } : undefined
  })
  const main = computed(() => inPart.value ?? fetched.focus.find(({ key }) => key === mainItem.value?.pick.key))
  // Something else, such as a new node, may have ended the pod's wait since.
  const later = useRecords(() => {
    const { pod, node } = main.value?.facts ?? {}
    if (!pod || node || work.isEarlier) return undefined
    return { kinds: ['decision'], subject: { type: 'object', key: `Pod/${pod}` }, limit: 1 }
  })
  const record = computed(() => {
    if (isAskedFor.value) return part.focus.at(-1)
    const ending = later.records.find(({ facts }) => facts.node && facts.uid === main.value?.facts.uid)
    // That decision ends the subject's work, whatever caused it.
    return stepped.records.at(-1) ?? (ending ? { ...ending, commandId: main.value!.commandId } : main.value)
  })
  const decision = computed(() => routed.value ?? record.value?.facts)

  const groups = computed(() => work.done?.groups ?? [])
  const isSystemWork = computed(() => groups.value.every(({ isRoutine }) => isRoutine))
  const ownAttempts = computed(() => attempts.value.filter(({ process }) => process === record.value?.process))
  const placed = computed(() => {
    if (!record.value || routed.value) return []
    const until = isOwnStep.value ? record.value.time : Infinity
    return ownAttempts.value.flatMap((item) => {
      // A decision's key begins with the pod's UID.
      const uid = item.pick.key.split(' ')[0]!
      return item.placement && item.time <= until ? { ...item.placement, uid, item } : []
    })
  })
  const placedCount = computed(() => {
    const group = groups.value.find(({ isRoutine, items }) => isRoutine === isSystemWork.value && items[0]?.placement)
    const isShared = ownAttempts.value.length < attempts.value.length
    return isOwnStep.value || isShared || placed.value.length === 0 ? placed.value.length : (group?.count ?? 0)
  })
  return reactive({
    decision,
    record: computed((): DrawnRecord | undefined => {
      if (!routed.value) return record.value
      const leave = (): void => navigation.adjust({ path: [] })
      return { kind: 'decision', key: String(routed.value.id), time: routed.value.time, leave }
    }),
    machine: computed(() => record.value && machineOf(record.value.process)),
    isLoading: computed(() => !decision.value && (part.isLoading || (!!mainItem.value && fetched.isLoading))),
    isChosen: computed(() => routed.value !== undefined || isAskedFor.value),
    placed,
    placedCount,
  })
}
