import type { Cluster } from '../../../main/cluster/cluster.ts'
import { listProblems } from '../../../main/cluster/lab-problems.ts'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { readStory, storyCommands } from '../../../main/cluster/lab-stories.ts'
import { findHint } from '../../../main/explain/hints/find-hint.ts'
import { imitationHint } from '../../../main/explain/hints/imitation.ts'
import type { Assumed } from '../../../main/node/runtime/placeholder-assumptions.ts'
import { logLines, type FinishedLine } from '../../../main/explain/hints/line-log.ts'
import { mayNeedHint } from '../../../main/explain/hints/needs-hint.ts'
import { problemsText } from '../../../main/lab/problems/text.ts'
import { normaliser } from './normalise.ts'
import { gistOf, storyLines } from './story-block.ts'
import { TerminalRun } from './terminal.ts'
import { indented } from './transcript-file.ts'
import { viewText } from './views.ts'

/** After this long, a command goes on in the background. */
const commandLimitMs = 90_000
/** An undo can hold a whole manifest. */
const longCommand = /^( +\$ .{30}).{400,}$/gm

/** Runs one transcript's commands, and collects what Orrery has said since it was last asked. */
export class Recorder {
  readonly #cluster: Cluster
  readonly #namespace: string | undefined
  readonly #normalise = normaliser()
  readonly #stop: () => void
  readonly #running = new Map<TerminalRun, string>()
  /** Each story as it was last recorded. Null for one that is left out. */
  readonly #stories = new Map<string, { readonly gist: string; readonly lines: readonly string[] } | null>()
  #lines: FinishedLine[] = []
  #noted: readonly Assumed['record'][] = []
  #said: string[] = []
  #problems = ''
  #leftOut: readonly string[] = []

  /** With a namespace, it leaves out the problems of others. */
  constructor(cluster: Cluster, namespace?: string) {
    this.#cluster = cluster
    this.#namespace = namespace
    this.#stop = logLines(
      cluster,
      () => {},
      (line) => this.#lines.push(line),
      (records) => (this.#noted = records),
    )
    this.skipStories()
  }

  async type(line: string): Promise<void> {
    const run = await this.#start(line)
    this.#sayOutput(run)
    if (run.exitCode === undefined) this.#running.set(run, line.split('\n')[0]!)
    await this.#sayHints()
  }

  /** Runs a command that only sets the scene. */
  async prepare(line: string): Promise<void> {
    const run = await this.#start(line)
    if (run.exitCode !== 0) throw new Error(`${line} ended with ${run.exitCode ?? 'no exit code'}:\n${run.read()}`)
    this.#lines = []
    this.#noted = []
    this.skipStories()
  }

  /** From now on, in place of what was left out before. */
  leaveOut(parts: readonly string[]): void {
    const unknown = parts.find((part) => part !== 'stories' && part !== 'problems')
    if (unknown) throw new Error(`only stories and problems can be left out, not "${unknown}"`)
    this.#leftOut = parts
  }

  get tellsStories(): boolean {
    return !this.#leftOut.includes('stories')
  }

  show(words: readonly string[]): void {
    this.say(viewText(this.#cluster, words))
  }

  say(text: string): void {
    this.#said.push(this.#normalise(text))
  }

  interrupt(): void {
    if (this.#running.size === 0) throw new Error('no command is running')
    for (const run of this.#running.keys()) run.interrupt()
  }

  /** Leaves out the stories that have begun and were not recorded. */
  skipStories(): void {
    for (const { id } of storyCommands(this.#cluster)) if (!this.#stories.has(id)) this.#stories.set(id, null)
  }

  hasNewEffects(): boolean {
    if (!this.tellsStories) return false
    return storyCommands(this.#cluster).some(
      ({ id, changed, failed }) => !this.#stories.has(id) && (changed || !failed),
    )
  }

  /** The last command's output and hint. */
  readTerminal(): string[] {
    return this.#said.splice(0)
  }

  /** Stories and Problems are repeated only if they have changed. */
  async read({ alwaysProblems = false } = {}): Promise<string[]> {
    for (const [run, line] of this.#running) {
      this.#sayOutput(run, `Meanwhile: ${line}`)
      if (run.exitCode !== undefined) this.#running.delete(run)
    }
    await this.#sayHints()
    if (this.tellsStories) this.#sayStories()
    else this.skipStories()
    if (alwaysProblems || !this.#leftOut.includes('problems')) this.#sayProblems(alwaysProblems)
    return this.#said.splice(0)
  }

  close(): void {
    this.#stop()
    if (this.#running.size > 0) throw new Error(`still running at the end: ${[...this.#running.values()].join(', ')}`)
  }

  async #start(line: string): Promise<TerminalRun> {
    const { kernel } = this.#cluster
    const run = new TerminalRun(this.#cluster, this.#normalise.restore(line))
    const limit = kernel.now() + commandLimitMs
    await kernel.runWhile(() => run.exitCode === undefined && kernel.now() < limit, 2 * commandLimitMs)
    return run
  }

  #sayOutput(run: TerminalRun, heading?: string): void {
    const { exitCode } = run
    const ending =
      exitCode === undefined ? !heading && '[still running]' : (exitCode || heading) && `[exit ${exitCode}]`
    const text = [this.#normalise(run.read()), ending].filter(Boolean).join('\n')
    if (text) this.#said.push(heading ? `${heading}\n${indented(text)}` : text)
  }

  async #sayHints(): Promise<void> {
    for (const line of this.#lines.splice(0)) {
      const hint = mayNeedHint(line, this.#cluster)
        ? await findHint(this.#cluster, line, labSnapshot(this.#cluster))
        : undefined
      if (!hint) continue
      const correction = hint.maskedCorrection ?? hint.correction
      const lines = [`Hint: ${hint.text}`, correction && `Correction: ${correction}`, hint.rule && `Rule: ${hint.rule}`]
      this.#said.push(this.#normalise(lines.filter(Boolean).join('\n  ')))
    }
    const ignored = this.#noted.length > 0 && imitationHint(this.#noted, labSnapshot(this.#cluster))
    if (ignored) this.#said.push(this.#normalise(`Hint: ${ignored.text}`))
    this.#noted = []
  }

  #sayStories(): void {
    for (const { id } of storyCommands(this.#cluster).reverse()) {
      const before = this.#stories.get(id)
      if (before === null) continue
      const story = readStory(this.#cluster, id)
      const gist = gistOf(story)
      if (gist === before?.gist) continue
      const lines = storyLines(this.#cluster, id, this.#normalise)
      const news = lines.filter((line, index) => index < 2 || !before?.lines.includes(line))
      this.#said.push(`${before ? 'Story, new lines' : 'Story'} (${story.outcome.state})\n${indented(news.join('\n'))}`)
      this.#stories.set(id, { gist, lines })
    }
  }

  #sayProblems(always: boolean): void {
    const list = listProblems(this.#cluster, { namespace: this.#namespace, expectedDenials: [] })!
    const doubts = list.assumed.flatMap(({ text, onRealCluster }) => (onRealCluster ? text : []))
    const gist = [...list.problems.map(({ id, severity, cause }) => `${severity} ${id} ${cause}`), ...doubts].join('\n')
    if (!always && gist === this.#problems) return
    this.#problems = gist
    const text = problemsText(list, { isVerbose: true }).trimEnd().replace(longCommand, '$1 [and so on]')
    this.#said.push(`Problems\n${indented(this.#normalise(text).replaceAll('\n\n', '\n'))}`)
  }
}
