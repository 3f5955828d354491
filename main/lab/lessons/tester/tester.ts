import type { CheckResult } from '../../../../preload/contract/lessons.ts'
import {
  withHeadlessCluster,
  withRestartableCluster,
  type RestartableCluster,
} from '../../../cluster/console/headless-cluster.node.ts'
import type { CommandResult, RunCommand } from '../../../cluster/console/run-command.ts'
import type { Downloader } from '../../../kernel/downloads.ts'
import type { NoteEntry, NoteLog } from '../../../kernel/not-simulated.ts'
import { formatCheckLine } from '../runner/check-lines.ts'
import { pointLostWithPods, solutionOutlastsPods } from '../exam/pod-trial.ts'
import { seeded } from '../format/variation.ts'
import { declaresAdditions, HarmlessAdditions } from './harmless-additions.ts'
import { testedVariants } from './tested-variants.ts'
import { expectLoss, expectNoMoreLoss } from './incident-tester.ts'
import { expectInspected, inspectedExists } from './inspected-object.ts'
import type { Lesson, Step } from '../format/lesson.ts'
import { checkNotes } from './expected-notes.ts'
import { unexplainedLines } from './required-findings.ts'
import { apparentOutages, confirmOutages, restoreCluster } from '../runner/restore.ts'
import { LessonRunner, solutionWaits } from '../runner/runner.ts'

/** Virtual seconds before each attempt of a check. */
const waits = {
  unsolved: solutionWaits,
  wrong: [0, 5, 15, 40],
  solved: [0, 2, 3, 5, 10, 20, 20, 30, 30, 60, 60, 60, 120],
}

export const answerKinds = ['solution', 'alternative', 'wrong'] as const
type RightAnswer = 'solution' | 'alternative'

export interface TestOptions {
  /** Receives the output of answers and checks. */
  readonly log?: (text: string) => void
  /** Receives the "not simulated" notes of each run. */
  readonly onNote?: (note: NoteEntry) => void
  readonly download?: Downloader
  readonly only?: (typeof answerKinds)[number]
  /** Runs the solution in one variant, chosen by this number, instead of all. */
  readonly variant?: number
  /** Leaves and continues the lesson before each step's setup, and before its answer. */
  readonly continues?: boolean
  /** A seed. Each right answer is followed by harmless additions, and must still pass. */
  readonly additions?: number
  /** Receives each cluster before it boots, unless `continues` is set. */
  readonly observe?: Parameters<typeof withHeadlessCluster>[3]
  /** Runs each right answer, which is otherwise an untraced script. */
  readonly play?: (script: string) => Promise<CommandResult>
  /** Called once every step has its right answer. */
  readonly onSolved?: (runner: LessonRunner) => Promise<void>
}

/** Judges an exam answer that lost a point with new pods, which counts only if the solution outlasts them. */
type PendingVerdict = (lossCounts: boolean) => void

export interface AnswerCounts {
  readonly accepted: number
  readonly rejected: number
}

/** Resolves if each check fails before its solution, accepts the right answers and rejects the wrong ones. Otherwise
 *  rejects, naming the field and every wrong answer that is at fault.
 *  Solutions run in every variant; the other answers take the variants in turn. */
export async function testLesson(lesson: Lesson, options: TestOptions = {}): Promise<AnswerCounts> {
  const { full, standard } = testedVariants(lesson)
  const variants = [...full, ...standard]
  const calls = readsCalls(lesson) ? 'calls' : undefined
  const wanted = (kind: TestOptions['only']): boolean => (options.only ?? kind) === kind
  const inVariant = async (
    index: number,
    kind: TestOptions['only'],
    work: (test: ClusterTest) => Promise<PendingVerdict | undefined>,
  ): Promise<void> => {
    const variant = variants[index]!
    const pending: PendingVerdict[] = []
    try {
      const test = async (runner: LessonRunner, notes: () => NoteLog, cluster?: RestartableCluster): Promise<void> => {
        try {
          const verdict = await work(await new ClusterTest(variant, runner, options, cluster).start())
          if (verdict) pending.push(verdict)
          if (kind !== 'wrong') await options.onSolved?.(runner)
        } finally {
          // A note may explain a failure.
          for (const note of notes().list().entries) options.onNote?.(note)
        }
        if (kind === 'solution') checkNotes(lesson, notes().list().entries)
      }
      await (options.continues
        ? withRestartableCluster(
            variant.spec,
            (cluster) => test(new LessonRunner(cluster.run, cluster.score), () => cluster.notes(), cluster),
            options.download,
            calls,
          )
        : withHeadlessCluster(
            variant.spec,
            (run, score, notes) => test(new LessonRunner(run, score), () => notes),
            options.download,
            options.observe ?? calls,
          ))
      const control = (run: RunCommand): Promise<boolean> => solutionOutlastsPods(new LessonRunner(run), variant)
      for (const verdict of pending) verdict(await withHeadlessCluster(variant.spec, control, options.download))
    } catch (cause) {
      if (variants.length === 1) throw cause
      const name = index < full.length ? `variant ${index}` : 'standard level'
      throw new Error(`${name}: ${(cause as Error).message}`, { cause })
    }
  }
  let [accepted, rejected] = [0, 0]
  const solved = options.variant === undefined ? variants.keys() : [options.variant % variants.length]
  for (const index of wanted('solution') ? solved : []) {
    await inVariant(index, 'solution', (test) => test.acceptAll('solution'))
    accepted += lesson.steps.filter(({ verify }) => verify).length
  }
  const alternatives = lesson.steps.filter(({ alternative }) => alternative).length
  if (wanted('alternative') && alternatives > 0) {
    await inVariant(full.length - 1, 'alternative', (test) => test.acceptAll('alternative'))
    accepted += alternatives
  }
  const failures: Error[] = []
  for (const [step, { wrong = [] }] of wanted('wrong') ? lesson.steps.entries() : []) {
    for (const answer of wrong.keys())
      await inVariant(answer % full.length, 'wrong', (test) => test.reject(step, answer)).catch((error: Error) =>
        failures.push(error),
      )
    rejected += wrong.length
  }
  // A broken setup fails each answer in the same way.
  if (failures.length > 0)
    throw new AggregateError(failures, [...new Set(failures.map(({ message }) => message))].join('\n'))
  return { accepted, rejected }
}

/** One run through a lesson in a new cluster. */
class ClusterTest {
  readonly #lesson: Lesson
  readonly #runner: LessonRunner
  readonly #log: (text: string) => void
  readonly #play: (script: string) => Promise<CommandResult>
  readonly #cluster: RestartableCluster | undefined
  readonly #additions: HarmlessAdditions | undefined
  readonly #opened: Step[] = []

  /** With `cluster`, the lesson is left and continued at each step. */
  constructor(
    lesson: Lesson,
    runner: LessonRunner,
    { log = () => {}, play = (script) => runner.script(script), additions }: TestOptions,
    cluster?: RestartableCluster,
  ) {
    this.#cluster = cluster
    this.#lesson = lesson
    this.#runner = runner
    this.#log = log
    this.#play = play
    this.#additions = additions === undefined ? undefined : new HarmlessAdditions(runner, seeded(additions))
  }

  async start(): Promise<this> {
    await this.#runner.install(this.#lesson)
    await this.#setUp(this.#lesson.intro, 'details.intro')
    return this
  }

  async acceptAll(kind: RightAnswer): Promise<PendingVerdict | undefined> {
    for (const [index, step] of this.#lesson.steps.entries()) {
      await this.#setUp(step, fieldOf(index))
      const before = kind === 'solution' ? await this.#expectUnsolved(step, fieldOf(index)) : undefined
      const wasThere = await inspectedExists(this.#runner, step)
      this.#log(await this.#solve(step, fieldOf(index), step[kind] ? kind : 'solution', before))
      if (!wasThere) await expectInspected(this.#runner, step, fieldOf(index))
    }
    await this.#setUp(this.#lesson.finish, 'details.finish')
    const { finish = { text: '' } } = this.#lesson
    for (const picture of finish.pictures ?? [finish]) await expectInspected(this.#runner, picture, 'details.finish')
    // The solution by itself is the control.
    const lost = kind === 'alternative' || this.#additions ? await this.#lostWithPods() : undefined
    if (!lost) return undefined
    return (lossCounts) => {
      if (lossCounts)
        throw new Error(`${fieldOf(0)}.verify: fails after the ${kind} once its pods are replaced\n${lost}`)
    }
  }

  async reject(stepIndex: number, answerIndex: number): Promise<PendingVerdict | undefined> {
    for (const [index, earlier] of this.#lesson.steps.slice(0, stepIndex).entries()) {
      await this.#setUp(earlier, fieldOf(index))
      await this.#solve(earlier, fieldOf(index), 'solution')
    }
    const [step, field] = [this.#lesson.steps[stepIndex]!, fieldOf(stepIndex)]
    const { file, script } = step.wrong![answerIndex]!
    await this.#setUp(step, field)
    const { exitCode, output } = await this.#runner.script(script)
    if (exitCode !== 0) {
      throw new Error(`${field}.wrong: ${file} exited with ${exitCode}, so it proves nothing\n${output}`)
    }
    // A wrong answer must have had the time to hold.
    const result = await this.#runner.poll(
      step.verify!,
      step.traffic ? [...waits.wrong, 15, step.traffic.hold] : waits.wrong,
      this.#lesson.purpose === 'teach' && !step.hideDiagnosis ? 'diagnosis' : true,
    )
    if (result.passed) {
      const accepted = new Error(`${field}.verify: passes after the wrong answer ${file}\n${output}`)
      const lost = await this.#lostWithPods()
      if (!lost) throw accepted
      return (lossCounts) => {
        if (!lossCounts) throw accepted
        this.#log(`# ${field}: check after the wrong answer ${file}, with new pods\n${lost}`)
      }
    }
    this.#log(`# ${field}: check after the wrong answer ${file}\n${format(result)}`)
    const [silent] = unexplainedLines(this.#lesson, result, 'wrong answer')
    if (silent) throw new Error(`${field}.verify: does not say what it found after the wrong answer ${file}: ${silent}`)
    return undefined
  }

  /** As at the end of an exam. Returns the line that fails. */
  async #lostWithPods(): Promise<string | undefined> {
    const verify = this.#lesson.kind === 'exam' ? this.#lesson.steps.at(-1)?.verify : undefined
    const lost = verify && (await pointLostWithPods(this.#runner, verify, this.#lesson.mayChange))
    return lost ? formatCheckLine(lost) : undefined
  }

  async #setUp(page: Step | undefined, field: string): Promise<void> {
    if (!page) return
    if (this.#opened.length > 0 && (page.background || page.foreground)) await this.#leaveAndContinue(field)
    const { error } = await this.#runner.setUp(page)
    if (error) throw new Error(`${field}: ${error}`)
    this.#opened.push(page)
    if (page.verify || page.solution) await this.#leaveAndContinue(field)
  }

  async #leaveAndContinue(field: string): Promise<void> {
    const cluster = this.#cluster
    if (!cluster) return
    const outages = await confirmOutages(cluster, apparentOutages(cluster.spec, cluster.machinery()))
    await cluster.restart()
    await restoreCluster(cluster, outages)
    const [error] = await this.#runner.resume(this.#opened)
    if (error) throw new Error(`${field}: ${error}`)
    this.#log(`# ${field}: left and continued`)
  }

  async #expectUnsolved(step: Step, field: string): Promise<CheckResult | undefined> {
    if (step.verify === undefined) return undefined
    if (step.traffic) await expectLoss(this.#runner, step.traffic, field)
    const result = await this.#runner.poll(step.verify, step.traffic ? [0] : waits.unsolved)
    if (result.passed) throw new Error(`${field}.verify: passes before the solution`)
    if (step.solution === undefined) {
      throw new Error(`${field}.solution: is required to test the check\n${format(result)}`)
    }
    const broken = result.checks.find(({ guard }) => guard)
    if (broken) throw new Error(`${field}.verify: has a guard that is broken before any work: ${broken.text}`)
    const free = this.#lesson.kind === 'exam' && result.checks.find(({ passed }) => passed)
    if (free) throw new Error(`${field}.verify: gives a point before any work: ${free.text}`)
    const [silent] = unexplainedLines(this.#lesson, result, 'setup')
    if (silent) throw new Error(`${field}.verify: does not say what it found before any work: ${silent}`)
    this.#log(`# ${field}: check before the solution\n${format(result)}`)
    return result
  }

  /** Returns a transcript. */
  async #solve(step: Step, field: string, kind: RightAnswer, before?: CheckResult): Promise<string> {
    const script = step[kind]
    const addsFirst = declaresAdditions(step, 'first')
    if (addsFirst && this.#additions) this.#log(await this.#additions.add({ restarts: false }))
    const { exitCode, output } = script ? await this.#play(script) : { exitCode: 0, output: '' }
    if (step.verify === undefined) return `# ${field}: no check\n${output}`
    let transcript = `# ${field}: ${kind} (exit code ${exitCode})\n${output}`
    // An incident stays passed, so its additions come before the check.
    if (step.traffic && this.#additions) transcript += `\n${await this.#additions.add({ restarts: false })}`
    const after = await this.#runner.poll(step.verify, waits.solved)
    if (!after.passed) throw new Error(`${field}.verify: fails after the ${kind}\n${format(after)}\n${transcript}`)
    if (this.#lesson.kind === 'exam' && kind === 'alternative') {
      // The helpers work differently in the pass that grades a partial answer.
      const graded = await this.#runner.verify(step.verify, true, 'pictures')
      if (!graded.passed)
        throw new Error(`${field}.verify: fails when it is run again for the review\n${format(graded)}`)
    }
    if (this.#lesson.kind === 'exam' && before && before.checks.length !== after.checks.length) {
      const counts = `${before.checks.length} points before the solution and ${after.checks.length} after it`
      throw new Error(`${field}.verify: has ${counts}\n${format(before)}`)
    }
    if (!step.traffic)
      return this.#additions && !addsFirst
        ? `${transcript}\n${await this.#addTo(step, field, this.#additions)}`
        : transcript
    // A continued incident has no score to compare, and additions take time.
    const traffic = this.#cluster || this.#additions ? { ...step.traffic, reference: undefined } : step.traffic
    return `${transcript}\n${await expectNoMoreLoss(this.#runner, traffic, field, kind)}`
  }

  /** Returns a transcript. */
  async #addTo(step: Step, field: string, additions: HarmlessAdditions): Promise<string> {
    // A restart adds a revision, and replaces the pods that a later step may name.
    const isLast = step === this.#lesson.steps.findLast(({ verify }) => verify)
    const added = await additions.add({ restarts: isLast && !declaresAdditions(step, 'no restart') })
    const result = await this.#runner.poll(step.verify!, waits.solved)
    if (!result.passed) throw new Error(`${field}.verify: fails after harmless additions\n${format(result)}\n${added}`)
    return `# ${field}: check after harmless additions\n${added}\n${format(result)}`
  }
}

/** Recording calls slows every other lesson's test. */
export function readsCalls({ solvedSteps = [], steps, assets }: Lesson): boolean {
  const scripts = [
    ...[...solvedSteps, ...steps].map(({ verify = '' }) => verify),
    ...assets.map(({ content }) => Buffer.from(content)),
  ]
  return scripts.some((script) => script.includes('orrery-grade calls'))
}

function fieldOf(index: number): string {
  return `details.steps[${index}]`
}

function format({ checks, remarks = [], output }: CheckResult): string {
  const remarked = remarks.map(({ text, undo }) => `remark - ${text}\n    ${undo}`)
  return [...checks.map(formatCheckLine), ...remarked, output].join('\n').trim()
}
