import { computed, reactive, watch } from 'vue'
import { isSystemNamespace } from '../../../main/api/machinery/system-namespace.ts'
import { counted } from '../../../main/text/number.ts'
import type { Decision } from '../../../preload/contract/topics/scheduler.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useRecords, type Part } from '../../shared/stores/part.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { idleReason } from './decision-text.ts'

/** A story's step names no more objects than this. */
const namedMax = 300

/** The decision that the dashboard shows. Reactive, so do not destructure it. */
export interface ShownDecision {
  readonly decision: Decision | undefined
  /** The user chose it, in the story or in the list of decisions. */
  readonly isChosen: boolean
  /** The pods that were bound for the subject, the user's first. */
  readonly placed: readonly string[]
  /** Counts them. */
  readonly placedTitle: string
  /** The caption if there is no decision. */
  readonly absence: string
}

/** The decision in the route, else the story's step, else a held scheduler's last step, else its part in the subject. */
export function useDecision(part: Part<'decision'>, logged: () => readonly Decision[]): ShownDecision {
  const debug = useDebugger()
  const navigation = useNavigation()
  const player = usePlayer()
  const subject = useSubject()
  const routed = computed(() => logged().find(({ id }) => String(id) === navigation.place.path[0]))
  const isOwnStep = computed(() => player.step?.component === 'scheduler')
  const lastStep = computed(() => debug.stepsOf('scheduler')[0])
  watch([() => part.position, () => lastStep.value?.id, () => part.hasSubject], (_, [, , hadSubject]) => {
    if (hadSubject && navigation.place.path.length > 0) navigation.replace({ ...navigation.place, path: [] })
  })
  const stepped = useRecords(() => (lastStep.value ? { kinds: ['decision'], limit: 1 } : undefined))
  // A scheduler that starts later finds a command's pod by listing, so its decision belongs to no command.
  const later = useRecords(() => {
    const key = subject.command && !part.isLoading && part.total === 0 ? player.story?.lead : undefined
    return key && { kinds: ['decision'], subject: { type: 'object', key }, limit: 1 }
  })
  const record = computed(() => {
    const ofStep = isOwnStep.value ? undefined : stepped.records.at(-1)
    const since = subject.command?.startedAt ?? Infinity
    return ofStep ?? part.focus.at(-1) ?? later.records.find(({ time }) => time >= since)
  })
  const absence = computed(() => {
    if (part.isLoading) return 'Loading…'
    const reason = player.story && subject.current && idleReason(subject.current, player.story)
    return (
      part.absence(reason) ?? 'The scheduler has no decision on record. Pods that already have a node do not need it.'
    )
  })
  const decision = computed(() => routed.value ?? record.value?.facts)
  const placed = computed(() => {
    const until = (isOwnStep.value ? decision.value?.time : undefined) ?? Infinity
    const recent = [decision.value ?? [], part.records.map(({ facts }) => facts)].flat()
    const pods = [
      // Decisions are large, so only the last few are read. The story names the other pods.
      ...(part.hasSubject ? player.steps : [])
        .filter(({ type, component, time }) => type === 'bound' && component === 'scheduler' && time <= until)
        .flatMap(({ about }) => about.flatMap((key) => /^Pod\/(.+)/.exec(key)?.[1] ?? [])),
      ...recent.filter(({ outcome, time }) => outcome === 'bound' && time <= until).map(({ pod }) => pod),
    ]
    return [...new Set(pods)].sort((a, b) => Number(isSystemNamespace(a)) - Number(isSystemNamespace(b)))
  })
  const placedTitle = computed(() => {
    const { length } = placed.value
    const pods = counted(length, 'pod')
    if (!part.hasSubject) return `Last ${pods} placed`
    return length >= namedMax ? `Placed ${pods} or more` : `Placed ${pods}`
  })
  return reactive({
    decision,
    isChosen: computed(() => routed.value !== undefined || isOwnStep.value),
    placed,
    placedTitle,
    absence,
  })
}
