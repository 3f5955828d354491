import type { LessonState } from '../../../preload/contract/lessons.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'

/** Returns a function that shows the exam's review from which a lesson was opened. */
export function useBackToReview(): (state: LessonState) => void {
  const lesson = useLesson()
  const navigation = useNavigation()
  return ({ review, saved, completed }) => {
    if (!review) return
    navigation.go('lessons', 'exam', review.id, ...(review.number ? [`${review.number}`] : []))
    // Leaving would discard unfinished work that is not saved, so such a lesson stays open beside the review.
    if (saved || completed) void lesson.close()
  }
}
