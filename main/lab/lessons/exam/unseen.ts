import type { Curriculum } from '../../../../preload/contract/study.ts'
import type { Lesson } from '../format/lesson.ts'

/** An exam that the learner has started, with the tasks that it showed them. */
export interface SeenExam {
  readonly curriculum: Curriculum
  readonly taskIds: readonly string[]
}

/**
 * The candidates that repeat least. Tasks from this curriculum's earlier exams count first. Repeats are then spread over
 * those exams, since taking the oldest tasks would give the first exam again.
 */
export function leastSeen(
  candidates: readonly Lesson[],
  drawnIds: readonly string[],
  curriculum: Curriculum,
  seen: readonly SeenExam[],
): readonly Lesson[] {
  const examsWith = ({ id }: Lesson): SeenExam[] => seen.filter(({ taskIds }) => taskIds.includes(id))
  const ownExamsWith = (task: Lesson): SeenExam[] => examsWith(task).filter((exam) => exam.curriculum === curriculum)
  const overlap = ({ taskIds }: SeenExam): number => drawnIds.filter((id) => taskIds.includes(id)).length
  const costs: ((task: Lesson) => number)[] = [
    (task) => ownExamsWith(task).length,
    (task) => Math.max(0, ...ownExamsWith(task).map(overlap)),
    (task) => examsWith(task).length,
  ]
  return costs.reduce((best, cost) => {
    const least = Math.min(...best.map(cost))
    return best.filter((task) => cost(task) === least)
  }, candidates)
}
