import { defineStore } from 'pinia'
import { computed, shallowRef, watch } from 'vue'
import type { ExamOptions } from '../../preload/contract/exam.ts'
import type { Course, CourseItem } from '../../preload/contract/lessons.ts'
import { useSettings } from '../app/settings.ts'
import { useToasts } from '../app/toasts.ts'
import { call } from '../bridge/bridge.ts'
import { useLatest } from '../bridge/stream.ts'
import { useDiagnosisVisibility, type DiagnosisMode } from '../diagnosis/visibility.ts'

const randomSeed = (): number => 1 + Math.floor(Math.random() * 999_999)

/** The open course, after those that contain it. Stores end with their lab; this has to outlast each lesson's. */
const courses = shallowRef<readonly Course[]>([])

/** The open lesson, if any. */
export const useLesson = defineStore('lesson', () => {
  const { value: state } = useLatest('lesson.state', () => null)
  const toasts = useToasts()
  const settings = useSettings()
  const diagnosis = useDiagnosisVisibility()
  watch(
    [
      (): DiagnosisMode => {
        const lesson = state.value
        if (lesson?.exam) return lesson.exam.result ? 'shown' : 'locked'
        return lesson && lesson.kind !== 'tour' && !lesson.completed ? 'on-request' : 'shown'
      },
      // Asking for one step's diagnosis does not reveal the next step's.
      () => state.value?.pageIndex,
    ],
    ([mode]) => diagnosis.setMode(mode),
  )
  const attempt = (failure: string, action: Promise<unknown>): Promise<unknown> =>
    action.catch((error: unknown) => toasts.failure(failure, error))

  async function openFolder(folder: string, within: readonly Course[] = []): Promise<void> {
    const course = await call('lesson.course', { folder })
    if (!course) await call('lesson.open', { folder })
    courses.value = course ? [...within, course] : within
  }
  watch(
    () => state.value?.completed,
    (completed) => {
      if (!completed) return
      const marked = (item: CourseItem): CourseItem => (item.folder === state.value?.id ? { ...item, completed } : item)
      courses.value = courses.value.map((course) => ({ ...course, items: course.items.map(marked) }))
    },
  )

  return {
    state,
    course: computed(() => courses.value.at(-1)),
    openFolder,
    openCourseItem: ({ folder, error }: CourseItem) =>
      attempt('The lesson did not open', error ? Promise.reject(new Error(error)) : openFolder(folder, courses.value)),
    leaveCourse: () => void (courses.value = courses.value.slice(0, -1)),
    /** A login opened during setup would miss what the lesson adds to ~/.bashrc. */
    terminalAllowed: computed(() => state.value !== undefined && state.value?.phase !== 'starting'),
    showWelcome: computed(() => state.value === null && settings.loaded && settings.all.welcomed !== true),
    dismissWelcome: () => attempt('The choice was not saved', call('settings.set', { welcomed: true })),
    open: (id: string) => attempt('The lesson did not open', call('lesson.open', { id })),
    openDrill: (seed: number = randomSeed()) => attempt('The drill did not open', call('lesson.openDrill', { seed })),
    startExam: (curriculum: ExamOptions['curriculum'], length: ExamOptions['length'], seed: number = randomSeed()) =>
      attempt('The exam did not start', call('exam.start', { curriculum, length, seed })),
    exam: (action: 'submit' | 'postpone' | 'finish') =>
      attempt('The exam did not continue', call(`exam.${action}`, null)),
    restart: () => attempt('The lesson did not restart', call('lesson.restart', null)),
    close: () => attempt('The lesson did not close', call('lesson.close', null)),
    goTo: (pageIndex: number) => attempt('The page did not open', call('lesson.goTo', { pageIndex })),
    check: () => attempt('The check did not run', call('lesson.check', { live: false })),
    skipTime: (seconds: number) => attempt('The clock did not advance', call('lesson.skipTime', { seconds })),
  }
})
