import { GraduationCap } from '@lucide/vue'
import { computed, type ComputedRef } from 'vue'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useStudyPlan } from './plan.ts'

/** An entry for each lesson on a study path or in a course. */
export function useLessonEntries(): ComputedRef<readonly PaletteEntry[]> {
  const lab = useLab()
  const lesson = useLesson()
  const study = useStudyPlan()
  if (lab.can('simulation') && !study.plan) void study.refresh()
  return computed(() =>
    [...(lab.can('simulation') ? study.byId.values() : [])].map((summary) => ({
      id: `lesson ${summary.id}`,
      title: summary.title,
      hint: summary.kind ? `lesson · ${summary.kind}` : 'lesson',
      keywords: [...summary.keywords, ...summary.topics, summary.description].join(' '),
      icon: GraduationCap,
      run: () => void lesson.openListed(summary),
    })),
  )
}
