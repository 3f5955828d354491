import { computed, reactive } from 'vue'
import type { ObservedReconcile } from '../../../preload/contract/dashboards.ts'
import type { Hold, StepReport } from '../../../preload/contract/debugger.ts'
import type { ObjectKey } from '../../../preload/contract/topics/records.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useRecords, type Part, type RecordOf } from '../../shared/stores/part.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { mainReconcile, seriesOf, stepReconcile } from './choose-reconcile.ts'
import type { Series } from './reconcile-text.ts'

export const reconcilesRead = 100

/** The controller and the reconcile that the picture shows. Reactive, so do not destructure it. */
export interface ShownReconcile {
  readonly name: string
  /** The user chose the controller, or holds it. */
  readonly isPinned: boolean
  readonly reconcile: ObservedReconcile | undefined
  readonly series: Series | undefined
  /** The pod that stands for the subject. */
  readonly pod: ObjectKey | undefined
  /** Set while the picture shows the controller's hold, and not the story. */
  readonly hold: Hold | undefined
  readonly step: StepReport | undefined
}

/** The controller in the route, else that of the story's step, else a held one, else the one that did most. */
export function useReconcile(part: Part<'reconcile'>): ShownReconcile {
  const debug = useDebugger()
  const navigation = useNavigation()
  const player = usePlayer()
  const subject = useSubject()
  const ofStory = computed(() => {
    if (part.picked) return part.picked
    const { component, focus } = player.step ?? {}
    return component === 'controllers' && focus ? stepReconcile(part.focus, focus) : undefined
  })
  const pinned = computed(
    () => navigation.place.path[0] ?? (ofStory.value ? undefined : debug.targetIn('controllers')?.name),
  )
  const isPinned = ({ facts }: RecordOf<'reconcile'>): boolean =>
    facts.controller === (pinned.value ?? facts.controller)
  const showsStory = computed(() => ofStory.value !== undefined && isPinned(ofStory.value))
  const hold = computed(() => (pinned.value && !showsStory.value ? debug.holdOf(pinned.value) : undefined))
  const step = computed(() => hold.value && debug.stepsOf(hold.value.target.id)[0])
  // A step can belong to any command.
  const latest = useRecords(() => step.value && { kinds: ['reconcile'], limit: reconcilesRead })
  const record = computed(() => {
    if (showsStory.value) return ofStory.value
    if (!hold.value) return mainReconcile(part.records.filter(isPinned), part.focus.filter(isPinned))
    // A held loop's earlier work would be mistaken for the step to come.
    const { since } = hold.value
    return latest.records.findLast((each) => isPinned(each) && each.facts.stepped && each.facts.time >= since)
  })
  const ofCommand = useRecords(() => {
    const id = subject.object && !hold.value ? record.value?.commandId : undefined
    return id ? { kinds: ['reconcile'], subject: { type: 'command', id }, limit: reconcilesRead } : undefined
  })
  const pod = computed(() => (hold.value ? undefined : player.story?.lead))
  return reactive({
    name: computed(() => pinned.value ?? record.value?.facts.controller ?? 'replicaset-controller'),
    isPinned: computed(() => pinned.value !== undefined),
    reconcile: computed(() => record.value?.facts),
    series: computed(() => {
      const { records, total } = subject.object ? ofCommand : part
      return record.value && !hold.value ? seriesOf(record.value, records, total, pod.value) : undefined
    }),
    pod,
    hold,
    step,
  })
}
