import { defineStore } from 'pinia'
import { computed, ref, shallowRef, watch } from 'vue'
import type { BranchPoint, BranchRequest, RefusedBranch } from '../../../preload/contract/branch.ts'
import type { TimelineEntry } from '../../../preload/contract/time.ts'
import { waysBack, type Confirmed } from './confirmation.ts'
import { useLab } from './lab.ts'
import { useLesson } from './lessons.ts'
import { useNavigation } from './navigation.ts'
import { useTime } from './time.ts'
import { storyPictureAt } from './story-pictures.ts'
import { useToasts } from './toasts.ts'
import { call } from '../bridge/bridge.ts'
import { useLatest } from '../bridge/stream.ts'
import { viewedAt } from '../bridge/past.ts'
import type { CommandSummary } from '../../../preload/contract/history.ts'

/** A moment to branch from or go back to. */
export interface BranchTarget {
  readonly point: BranchPoint
  /** Such as `before kubectl apply`. */
  readonly label: string
}

export type BranchDialog =
  | { readonly type: 'keep' | 'discard' | 'kubeconfig' }
  | { readonly type: 'replace'; readonly request: BranchRequest }
  | { readonly type: 'unscored'; readonly target: BranchTarget }
  | { readonly type: 'goBack'; readonly target?: BranchTarget }
  | { readonly type: 'refused' | 'notGoneBack'; readonly refusal: RefusedBranch }

/** A timeline instant includes all events at that time, so "before" is one microsecond earlier. */
const justBeforeMs = 0.001

export const beforeMark = ({ time, text }: TimelineEntry): BranchTarget => ({
  point: { type: 'time', time: time - justBeforeMs },
  label: `before ${text}`,
})

export const beforeCommand = ({ rootIds, title }: CommandSummary): BranchTarget => ({
  point: { type: 'command', rootIds },
  label: `before ${title}`,
})

export const viewedInstant = (): BranchTarget => ({
  point: viewedAt.value === undefined ? { type: 'now' } : { type: 'time', time: viewedAt.value },
  label: '',
})

/**
 * The name of the lab that the last branch was saved as. Module state, because stores are disposed when the branch
 * closes.
 */
export const keptAs = ref<string>()

/** Why the last quit did not save the branch. Module state, because a reopened lesson replaces the stores. */
export const lostBecause = ref<string>()

/** The branch of the user's lab or of the lesson, and the actions that create one or go back. */
export const useBranches = defineStore('branches', () => {
  const lab = useLab()
  const lesson = useLesson()
  const time = useTime()
  const toasts = useToasts()
  const navigation = useNavigation()
  const { value: state } = useLatest('branch.state', () => (lab.state ? null : undefined))
  watch(state, (latest) => (keptAs.value = latest?.keptAs ?? keptAs.value), { flush: 'sync' })
  watch(state, (latest) => (lostBecause.value = latest?.lostBecause ?? lostBecause.value), { flush: 'sync' })
  const allowed = computed(() => state.value?.allowed === true)
  const branch = computed(() => (allowed.value ? state.value?.branch : undefined))
  const replay = computed(() => state.value?.replay)
  const inLesson = computed(() => state.value?.inLesson === true)
  const costsScore = computed(() => {
    const incident = lesson.state?.incident
    return incident !== undefined && !incident.unscored && !incident.score
  })
  const dialog = shallowRef<BranchDialog>()

  /** Trace IDs and the comparison belong to the lab that was shown. */
  function leaveView(): void {
    const { view } = navigation.place
    if (view === 'compare' || storyPictureAt(navigation.place)) navigation.go('map')
  }

  /** `confirmed` is needed to replace a branch. */
  async function create(request: BranchRequest, confirmed: Confirmed = { call }): Promise<void> {
    dialog.value = keptAs.value = undefined
    try {
      const refusal = await confirmed.call('branch.create', request)
      if (!refusal) leaveView()
      else if (refusal.reason !== 'cancelled') dialog.value = { type: 'refused', refusal }
    } catch (error) {
      toasts.failure('The branch was not created', error)
    }
  }

  /** The dialog that calls this has said that an incident loses its score. */
  async function goBack({ point, label }: BranchTarget, confirmed: Confirmed): Promise<void> {
    dialog.value = undefined
    try {
      const refusal = await confirmed.call('lesson.goBack', { point, label, paused: time.paused, unscored: true })
      if (refusal && refusal.reason !== 'cancelled') dialog.value = { type: 'notGoneBack', refusal }
    } catch (error) {
      toasts.failure('The lesson did not go back', error)
    }
  }

  /** `unscored`: the learner has been told that an incident loses its score. */
  function branchAt(target: BranchTarget, unscored = false): void {
    const request = { point: target.point, label: target.label, paused: time.paused, ...(unscored && { unscored }) }
    if (costsScore.value && !unscored) dialog.value = { type: 'unscored', target }
    else if (branch.value) dialog.value = { type: 'replace', request: { ...request, replace: true } }
    else void create(request)
  }

  const attempt = (failure: string, action: Promise<unknown>): void =>
    void action.catch((error: unknown) => toasts.failure(failure, error))

  return {
    branch,
    replay,
    dialog,
    /** False on a real cluster, and in exams. */
    allowed,
    inLesson,
    /** Replays open beside the user's lab, so not in a lesson. */
    allowsReplays: computed(() => allowed.value && !inLesson.value),
    /** Going back or branching would leave the open incident unscored. */
    costsScore,
    branchAt,
    goBack,
    /** Without `target`, the dialog lists the learner's commands. */
    askToGoBack: (target?: BranchTarget) => void (dialog.value = { type: 'goBack', target }),
    create,
    leaveView,
    /** Branches from the viewed instant. */
    branchHere: () => branchAt(viewedInstant()),
    branchBeforeCommand: (command: CommandSummary) => branchAt(beforeCommand(command)),
    cancel: () => attempt('The replay was not cancelled', call('branch.cancel', null)),
    show(side: 'branch' | 'original'): void {
      if (navigation.place.view !== 'compare') leaveView()
      attempt(`The ${side} was not shown`, call('branch.show', { side }))
    },
  }
})

/** Says how to undo a change inside the shown cluster, such as a deletion. */
export function wayBackInCluster(): string {
  const { allowed, inLesson } = useBranches()
  if (!allowed) return waysBack.none
  return inLesson
    ? 'To undo it, drag the timeline to before this moment, and choose Go back to here.'
    : 'To get it back, drag the timeline to before this moment, and branch from there. That works until the lab restarts.'
}
