import { defineStore } from 'pinia'
import { computed, ref, watch } from 'vue'
import type { ReviewPlace } from '../../../preload/contract/exam.ts'
import type { LessonSummary } from '../../../preload/contract/lesson-summary.ts'
import { awaitsPrediction, hasUnsavedWork, hidesDiagnosis } from '../../../preload/contract/lessons.ts'
import type { SavedLesson } from '../../../preload/contract/study.ts'
import { useCards } from './cards.ts'
import { askFirst, waysBack } from './confirmation.ts'
import { useSettings } from './settings.ts'
import { useToasts } from './toasts.ts'
import { call } from '../bridge/bridge.ts'
import { useLatest } from '../bridge/stream.ts'
import { useDiagnosisVisibility, type DiagnosisMode } from './diagnosis-visibility.ts'
import { presentations } from './lesson-presentation.ts'
import { randomSeed } from './seed.ts'
import { guardUnsavedLesson, leaveQuestion } from './unsaved-lesson.ts'

/** The open lesson, if any. */
export const useLesson = defineStore('lesson', () => {
  const { value: state } = useLatest('lesson.state', () => null)
  guardUnsavedLesson(() => state.value)
  const cards = useCards()
  const toasts = useToasts()
  const settings = useSettings()
  const diagnosis = useDiagnosisVisibility()
  watch(
    [
      (): DiagnosisMode => {
        if (awaitsPrediction(state.value)) return 'after-prediction'
        return hidesDiagnosis(state.value) ? 'on-request' : 'shown'
      },
      // Resets on each step, so that revealing one step's diagnosis does not reveal the next.
      () => state.value?.pageIndex,
    ],
    ([mode]) => diagnosis.setMode(mode),
  )
  const attempt = (failure: string, action: Promise<unknown>): Promise<unknown> =>
    action.catch((error: unknown) => toasts.failure(failure, error))
  const open = (id: string, path?: string, review?: ReviewPlace) =>
    attempt('The lesson did not open', call('lesson.open', { id, path, review }))
  const isClosing = ref(false)
  async function close(): Promise<void> {
    isClosing.value = true
    await attempt('The lesson did not close', call('lesson.close', null))
    isClosing.value = false
  }

  const wayBack = computed(() => (state.value?.stored ? waysBack.trash : waysBack.none))

  async function discard({ id, title }: SavedLesson): Promise<boolean> {
    const confirmed = await askFirst({
      title: 'Discard the lesson?',
      action: 'Discard',
      text: `This deletes the cluster and the files of “${title}”. Your recorded progress stays.`,
      wayBack: waysBack.trash,
    })
    if (confirmed) await attempt('The lesson was not discarded', confirmed.call('lesson.discard', { id }))
    return confirmed !== undefined
  }

  async function restart(): Promise<void> {
    const confirmed = await askFirst({
      title: 'Restart the lesson?',
      action: 'Restart',
      text: 'This deletes the lesson’s cluster with your work in it, and starts again on the first page.',
      wayBack: wayBack.value,
    })
    if (confirmed) await attempt('The lesson did not restart', confirmed.call('lesson.restart', null))
  }

  async function startOver(): Promise<void> {
    const confirmed = await askFirst({
      title: 'Start the step over?',
      action: 'Start over',
      text: 'This sets the step up again, which undoes your work on it.',
      wayBack: state.value?.stored
        ? waysBack.trash
        : 'To undo it, drag the timeline to before this moment, and choose Go back to here.',
    })
    if (confirmed) await attempt('The step did not start over', confirmed.call('lesson.startOver', null))
  }

  async function leave(): Promise<void> {
    if (!hasUnsavedWork(state.value) || (await askFirst(leaveQuestion))) await close()
  }

  return {
    /** How to get back a cluster that the open lesson replaces. */
    wayBack,
    state,
    /** The window shows the cluster of a lesson or of a round of cards. */
    isPractising: computed(() => Boolean(state.value || cards.round)),
    /** Its cluster is starting or being set up. */
    isStarting: computed(() => state.value?.phase === 'starting'),
    /** The user has left it, and the window is about to show their own lab. */
    isClosing,
    presentation: computed(() => presentations[state.value?.presentation ?? 'steps']),
    /** The parts of the map that the open page is about. */
    litParts: computed(() => {
      const { view = 'map', inspect, highlight } = state.value?.phase === 'starting' ? {} : (state.value?.page ?? {})
      return ['map', 'map/story'].includes(view) && !inspect && highlight ? highlight.split(' ') : []
    }),
    /** A login opened during setup would miss what the lesson adds to ~/.bashrc. */
    terminalAllowed: computed(
      () => state.value !== undefined && state.value?.phase !== 'starting' && cards.round?.phase !== 'starting',
    ),
    showWelcome: computed(
      () => state.value === null && !cards.round && settings.loaded && settings.all.welcomed !== true,
    ),
    dismissWelcome: () => attempt('The choice was not saved', call('settings.set', { welcomed: true })),
    /** Opens a lesson. `path` becomes the learner's study path. */
    open,
    openListed: ({ id, error }: LessonSummary, path?: string) =>
      error ? toasts.failure('The lesson did not open', new Error(error)) : open(id, path),
    openSubject: (subject: string, review?: ReviewPlace) =>
      attempt('The lesson did not open', call('lesson.openSubject', { subject, review })),
    openDrill: (seed: number = randomSeed()) => attempt('The drill did not open', call('lesson.openDrill', { seed })),
    resume: (id: string) => attempt('The lesson did not continue', call('lesson.continue', { id })),
    /** Asks first. Resolves with whether the user agreed. */
    discard,
    removeCourse: (id: string) => attempt('The course was not removed', call('lesson.removeCourse', { id })),
    restart,
    close,
    /** Like `close`, but asks first if that loses work. */
    leave,
    goTo: (pageIndex: number) => attempt('The page did not open', call('lesson.goTo', { pageIndex })),
    check: () => attempt('The check did not run', call('lesson.check', { live: false })),
    reveal: (help: 'hint' | 'solution') => attempt('The help did not open', call('lesson.reveal', { help })),
    predict: (choice: string) => attempt('The prediction was not recorded', call('lesson.predict', { choice })),
    startOver,
    skipTime: (seconds: number) => attempt('The clock did not advance', call('lesson.skipTime', { seconds })),
  }
})
