import { ConsoleSessions } from '../../../main/cluster/console/console-sessions.ts'
import { commandRunner } from '../../../main/cluster/console/run-command.ts'
import type { Lesson, Step } from '../../../main/lab/lessons/format/lesson.ts'
import { formatCheckLine } from '../../../main/lab/lessons/runner/check-lines.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'
import type { SimulatedLab } from '../../simulation/support/simulated-lab.ts'

/** Virtual seconds between the checks of a solution. */
const waits = [2, 5, 10, 20, 30, 60]

/** A lesson's steps in a lab, and what their Check says. */
export class LessonSteps {
  readonly #lab: SimulatedLab
  readonly #lesson: Lesson
  readonly #runner: LessonRunner
  #index = 0

  constructor(lab: SimulatedLab, lesson: Lesson) {
    const { cluster } = lab
    this.#lab = lab
    this.#lesson = lesson
    this.#runner = new LessonRunner(commandRunner(cluster, new ConsoleSessions(cluster)), (it) =>
      cluster.load.score(it),
    )
  }

  async begin(): Promise<void> {
    await this.#lab.settle(this.#runner.install(this.#lesson))
    for (const page of [this.#lesson.intro, this.#lesson.steps[0]]) await this.#setUp(page)
  }

  /** The current step's check, or another script's. */
  async check(script: string | undefined = this.#lesson.steps[this.#index]?.verify): Promise<string> {
    if (!script) throw new Error('this step has no check')
    const { passed, checks, remarks = [], output } = await this.#lab.settle(this.#runner.verify(script))
    const notes = remarks.map(({ text, undo }) => `Remark: ${text}\n    Undo: ${undo}`)
    return [passed ? 'Passed' : 'Not passed', ...checks.map(formatCheckLine), ...notes, output].join('\n').trim()
  }

  /** Each remaining step's check, before and after its solution. */
  async solve(): Promise<string> {
    const { steps } = this.#lesson
    const said: string[] = []
    for (const { title = this.#lesson.title, verify, solution } of steps.slice(this.#index)) {
      if (verify && solution) {
        said.push(`${title}: ${await this.check()}`)
        await this.#lab.settle(this.#runner.script(solution))
        for (const seconds of waits) {
          await this.#lab.cluster.kernel.runFor(seconds * 1_000)
          if ((await this.#lab.settle(this.#runner.verify(verify, true, false))).passed) break
        }
        said.push(`After the solution: ${(await this.check()).replace(/\nok - .*/g, '')}`)
      }
      await this.#setUp(steps[++this.#index])
    }
    return said.join('\n')
  }

  async #setUp(page: Step | undefined): Promise<void> {
    const { error } = await this.#lab.settle(this.#runner.setUp(page))
    if (error) throw new Error(error)
  }
}
