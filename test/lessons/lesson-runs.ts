import { labSnapshot } from '../../main/cluster/lab-snapshot.ts'
import type { Cluster } from '../../main/cluster/cluster.ts'
import type { Finding } from '../../main/explain/diagnosis/diagnosis.ts'
import { reportOf } from '../../main/explain/problems/report.ts'
import type { Lesson } from '../../main/lab/lessons/format/lesson.ts'
import { testedVariants } from '../../main/lab/lessons/tester/tested-variants.ts'
import { testLesson, type AnswerCounts, type TestOptions } from '../../main/lab/lessons/tester/tester.ts'

/** Long enough for the last answer's rollout, and for calls that have stopped to clear. */
const settleSeconds = 75

export interface SolvedLesson extends AnswerCounts {
  /** What Problems lists as errors a little after the first variant is solved. */
  readonly errors: readonly Finding[]
}

/** What `orrery lesson test` does. The first variant's cluster also serves to read Problems. */
export async function testAnswers(lesson: Lesson): Promise<SolvedLesson> {
  let cluster: Cluster | undefined
  let findings: Finding[] | undefined
  const first: TestOptions = {
    only: 'solution',
    variant: 0,
    observe: (each) => (cluster ??= each),
    async onSolved(runner) {
      await runner.skip(settleSeconds)
      const { others, problems } = reportOf(labSnapshot(cluster!))
      findings = [...others, ...problems.map(({ diagnosis }) => diagnosis)]
    },
  }
  const { full, standard } = testedVariants(lesson)
  const solutions = [...full, ...standard].map((_, variant): TestOptions =>
    variant === 0 ? first : { only: 'solution', variant },
  )
  let [accepted, rejected] = [0, 0]
  for (const options of [...solutions, { only: 'alternative' }, { only: 'wrong' }] as const) {
    const counts = await testLesson(lesson, options)
    accepted += counts.accepted
    rejected += counts.rejected
  }
  if (!findings) throw new Error(`${lesson.id} was not inspected`)
  return { accepted, rejected, errors: findings.filter(({ warning }) => !warning) }
}

export interface DisturbedLesson extends AnswerCounts {
  /** Set if the lesson bears each disturbance, but not both in one run. */
  readonly onlyTogether?: string
}

/** Solves the lesson in one run that leaves and continues at every step, and makes harmless additions. */
export async function testDisturbed(lesson: Lesson): Promise<DisturbedLesson> {
  const solve = (options: TestOptions): Promise<AnswerCounts> =>
    testLesson(lesson, { ...options, only: 'solution', variant: 0 })
  try {
    return await solve({ continues: true, additions: 1 })
  } catch (error) {
    // Separate runs decide, and show which of the two is at fault.
    const alone = (flag: string, options: TestOptions): Promise<AnswerCounts> =>
      solve(options).catch((cause: Error) => {
        throw new Error(`with ${flag}: ${cause.message}`, { cause })
      })
    await alone('--continue', { continues: true })
    return { ...(await alone('--additions 1', { additions: 1 })), onlyTogether: (error as Error).message }
  }
}
