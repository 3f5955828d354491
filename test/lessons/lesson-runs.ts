import type { Lesson } from '../../main/lab/lessons/format/lesson.ts'
import { testedVariants } from '../../main/lab/lessons/tester/tested-variants.ts'
import { testLesson, type AnswerCounts, type TestOptions } from '../../main/lab/lessons/tester/tester.ts'
import { playSolution, type Judges, type PlayedSolution } from './played-solution.ts'

/** What `orrery lesson test` does. The first variant's run also serves the other judges. */
export async function testAnswers(lesson: Lesson, judges?: Judges): Promise<PlayedSolution & AnswerCounts> {
  const played = await playSolution(lesson, judges)
  const { full, standard } = testedVariants(lesson)
  const solutions = [...full, ...standard].map((_, variant): TestOptions => ({ only: 'solution', variant }))
  let [accepted, rejected] = [played.accepted, 0]
  for (const options of [...solutions.slice(1), { only: 'alternative' }, { only: 'wrong' }] as const) {
    const counts = await testLesson(lesson, options)
    accepted += counts.accepted
    rejected += counts.rejected
  }
  return { ...played, accepted, rejected }
}

/** Solves the lesson in one run that leaves and continues at every step, and makes harmless additions. */
export function testDisturbed(lesson: Lesson): Promise<AnswerCounts> {
  return testLesson(lesson, { continues: true, additions: 1, only: 'solution', variant: 0 })
}
