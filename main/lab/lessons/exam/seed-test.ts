import { isDeepStrictEqual } from 'node:util'
import { withHeadlessCluster } from '../../../cluster/console/headless-cluster.node.ts'
import type { Lesson } from '../format/lesson.ts'
import { LessonRunner } from '../runner/runner.ts'
import { formatCheckLine } from '../runner/check-lines.ts'
import { checkTask, gradeTask, listedPoints, settleSeconds, type Grade } from './grade.ts'
import { examPool, lessonOf, planExam, type PlannedTask } from './plan.ts'

export interface DrawnTask {
  /** Such as `exam/team-access hard ns=0,verbs=2 (first in the full CKA exam 7)`. */
  readonly name: string
  readonly task: PlannedTask
}

/** Each task and combination of parameters in the short and full CKA and CKAD exams of these seeds, once at
 *  each level. Odd seeds are hard. */
export function drawnTasks(seeds: readonly number[], pool: readonly Lesson[] = examPool()): DrawnTask[] {
  const drawn = new Map<string, DrawnTask>()
  const exams = (['full', 'short'] as const).flatMap((length) =>
    (['cka', 'ckad'] as const).map((curriculum) => ({ curriculum, length })),
  )
  for (const seed of seeds) {
    const level = seed % 2 === 0 ? 'standard' : 'hard'
    for (const { curriculum, length } of exams) {
      for (const task of planExam({ curriculum, length, seed, level }, pool).tasks) {
        const values = Object.entries(task.parameters).map(([name, index]) => `${name}=${index}`)
        const key = `${task.id} ${level} ${values.join()}`.trim()
        const name = `${key} (first in the ${length} ${curriculum.toUpperCase()} exam ${seed})`
        if (!drawn.has(key)) drawn.set(key, { name, task })
      }
    }
  }
  return [...drawn.values()].sort((a, b) => a.name.localeCompare(b.name, 'en'))
}

/** Resolves if the exam's grading gives no point before any work, and every point after the solution. */
export function testExamTask(task: PlannedTask, log: (text: string) => void = () => {}): Promise<void> {
  return withHeadlessCluster(task.spec, async (run) => {
    const runner = new LessonRunner(run)
    await runner.install(lessonOf(task))
    const { error } = await runner.setUp({ text: '', ...task })
    if (error) throw new Error(error)
    await runner.skip(settleSeconds.reduce((total, seconds) => total + seconds))
    const before = await checkTask(runner, task.verify)
    if (before.error || before.checks.some(({ passed, guard }) => passed || guard)) {
      throw new Error(`a point is given or a guard is broken before any work\n${format(before)}`)
    }
    if (!isDeepStrictEqual(listedPoints(task.verify) ?? before.checks, before.checks)) {
      throw new Error(`the points differ from the script's check lines\n${format(before)}`)
    }
    const { exitCode, output } = await runner.script(task.solution)
    const after = await gradeTask(runner, task.verify)
    const transcript = `${format(after)}\n# solution (exit code ${exitCode})\n${output}`
    if (after.error || after.checks.length !== before.checks.length || after.checks.some(({ passed }) => !passed)) {
      throw new Error(`the solution does not earn all ${before.checks.length} points\n${transcript}`)
    }
    log(transcript)
  })
}

function format({ checks, error = '' }: Grade): string {
  return [...checks.map(formatCheckLine), error].join('\n').trim()
}
