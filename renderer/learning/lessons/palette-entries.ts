import { CircleQuestionMark, GraduationCap } from '@lucide/vue'
import { computed } from 'vue'
import type { LessonSummary } from '../../../preload/contract/lesson-summary.ts'
import type { PaletteEntry, PaletteSource } from '../../shared/design/palette-entry.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useStudyPlan } from './plan.ts'
import { isQuestion } from './search.ts'
import { useFoundLessons } from './use-found-lessons.ts'

const foundMax = 8

/** An entry for each lesson on a study path or in a course. */
export function useLessonEntries(query: () => string): PaletteSource {
  const lab = useLab()
  const lesson = useLesson()
  const study = useStudyPlan()
  const found = useFoundLessons(query)
  if (lab.can('simulation') && !study.plan) void study.refresh()

  function entryOf(summary: LessonSummary): PaletteEntry {
    const hint = summary.kind ? `lesson · ${summary.kind}` : 'lesson'
    return {
      id: `lesson ${summary.id}`,
      title: summary.title,
      minor: true,
      ...(isQuestion(summary) ? { hint: 'question', icon: CircleQuestionMark } : { hint, icon: GraduationCap }),
      run: () => void lesson.openListed(summary),
    }
  }
  return {
    entries: computed(() => (lab.can('simulation') ? [...study.byId.values()].map(entryOf) : [])),
    found: computed(() => (lab.can('simulation') ? found.value.slice(0, foundMax).map(entryOf) : [])),
  }
}
