import type { CheckResult } from '../../../preload/contract/lessons.ts'
import { withHeadlessCluster } from '../../cluster/console/headless-cluster.node.ts'
import type { Downloader } from '../../kernel/downloads.ts'
import type { Lesson, Page, Step } from './lesson.ts'
import { LessonRunner } from './runner.ts'

/** Virtual seconds before each attempt of a check. A solution gets longer than the longest restart back-off. */
const waits = {
  unsolved: [0, 20],
  wrong: [0, 5, 15, 40],
  solved: [0, 2, 3, 5, 10, 20, 20, 30, 30, 60, 60, 60, 120],
}

/** Resolves if each check fails before its solution, passes after it, and rejects the wrong fix. Otherwise rejects,
 *  naming the field. `log` receives the output of solutions and checks. */
export async function testLesson(
  lesson: Lesson,
  log: (text: string) => void = () => {},
  download?: Downloader,
): Promise<void> {
  const steps = lesson.steps.map((step, index) => ({ step, field: `details.steps[${index}]` }))
  await inNewCluster(lesson, download, async (runner) => {
    for (const { step, field } of steps) log(await solve(runner, step, field))
    await setUp(runner, lesson.finish, 'details.finish')
  })
  for (const [index, { step, field }] of steps.entries()) {
    const { wrong, verify } = step
    if (!wrong || !verify) continue
    await inNewCluster(lesson, download, async (runner) => {
      for (const earlier of steps.slice(0, index)) await solve(runner, earlier.step, earlier.field)
      await setUp(runner, step, field)
      const { exitCode, output } = await runner.script(wrong)
      if (exitCode !== 0) throw new Error(`${field}.wrong: exited with ${exitCode}, so it proves nothing\n${output}`)
      const result = await poll(runner, verify, waits.wrong)
      if (result.passed) throw new Error(`${field}.verify: passes after the wrong fix`)
      log(`# ${field}: check after the wrong fix\n${format(result)}`)
    })
  }
}

function inNewCluster(
  lesson: Lesson,
  download: Downloader | undefined,
  work: (runner: LessonRunner) => Promise<void>,
): Promise<void> {
  return withHeadlessCluster(
    lesson.spec,
    async (run) => {
      const runner = new LessonRunner(run)
      await runner.install(lesson)
      await setUp(runner, lesson.intro, 'details.intro')
      await work(runner)
    },
    download,
  )
}

async function setUp(runner: LessonRunner, page: Page | undefined, field: string): Promise<void> {
  const { error } = await runner.setUp(page)
  if (error) throw new Error(`${field}: ${error}`)
}

/** Returns a transcript. */
async function solve(runner: LessonRunner, step: Step, field: string): Promise<string> {
  await setUp(runner, step, field)
  if (step.verify === undefined) {
    return `# ${field}: no check\n${step.solution ? (await runner.script(step.solution)).output : ''}`
  }
  const before = await poll(runner, step.verify, waits.unsolved)
  if (before.passed) throw new Error(`${field}.verify: passes before the solution`)
  if (step.solution === undefined)
    throw new Error(`${field}.solution: is required to test the check\n${format(before)}`)
  const { exitCode, output } = await runner.script(step.solution)
  const solution = `# ${field}: solution (exit code ${exitCode})\n${output}`
  const after = await poll(runner, step.verify, waits.solved)
  if (!after.passed) throw new Error(`${field}.verify: fails after the solution\n${format(after)}\n${solution}`)
  return `# ${field}: check before the solution\n${format(before)}\n${solution}`
}

/** The first result that passes, or the last one. */
async function poll(runner: LessonRunner, script: string, [wait, ...rest]: readonly number[]): Promise<CheckResult> {
  if (wait) await runner.skip(wait)
  const result = await runner.verify(script)
  return result.passed || rest.length === 0 ? result : poll(runner, script, rest)
}

function format({ checks, output }: CheckResult): string {
  return [...checks.map(({ passed, text }) => `${passed ? 'ok' : 'not ok'} - ${text}`), output].join('\n').trim()
}
