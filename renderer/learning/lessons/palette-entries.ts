import { BookOpen, CircleQuestionMark, GraduationCap, Lightbulb } from '@lucide/vue'
import { computed, type ComputedRef } from 'vue'
import type { LessonSummary } from '../../../preload/contract/lesson-summary.ts'
import { awaitsPrediction } from '../../../preload/contract/lessons.ts'
import { isOffered } from '../../shared/bridge/availability.ts'
import { leavesLab, type PaletteEntry } from '../../shared/design/palette-entry.ts'
import { phrased } from '../../shared/search/phrasings.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useStudyPlan } from './plan.ts'
import { isQuestion, lessonDocument } from './search.ts'

/** The next hint of the open step. Where there is none, the manual is the help. */
export function hintEntry(): PaletteEntry {
  const { state, reveal } = useLesson()
  const common = { id: 'hint', minor: true, document: phrased('hint') }
  const isOpen = state?.phase === 'ready' && !awaitsPrediction(state)
  if (isOpen && (state.page.hintsShown ?? 0) < state.page.hints.length)
    return { ...common, title: 'Show a hint', hint: 'lesson', icon: Lightbulb, run: () => void reveal('hint') }
  return {
    ...common,
    title: 'Get help in the manual',
    hint: 'help',
    detail: state ? 'This step has no hint to show.' : 'Hints come with the steps of a lesson, and none is open.',
    icon: BookOpen,
    run: () => useNavigation().go('manual'),
  }
}

/** An entry for each lesson on a study path or in a course. */
export function useLessonEntries(): ComputedRef<readonly PaletteEntry[]> {
  const lesson = useLesson()
  const study = useStudyPlan()
  if (isOffered('lesson.plan') && !study.plan) void study.refresh()

  function entryOf(summary: LessonSummary): PaletteEntry {
    const hint = summary.kind ? `lesson · ${summary.kind}` : 'lesson'
    return {
      id: `lesson ${summary.id}`,
      title: summary.title,
      minor: true,
      reading: isQuestion(summary) ? 'question' : 'lesson',
      document: lessonDocument(summary),
      ...(summary.unavailable && { detail: summary.unavailable, disabled: true }),
      warning: leavesLab('the lesson’s cluster'),
      ...(isQuestion(summary) ? { hint: 'question', icon: CircleQuestionMark } : { hint, icon: GraduationCap }),
      run: () => void lesson.openListed(summary),
    }
  }
  return computed(() => (isOffered('lesson.plan') ? [...study.byId.values()].map(entryOf) : []))
}
