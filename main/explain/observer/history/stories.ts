import type { ComponentName } from '../../../../preload/contract/components.ts'
import type { CommandSummary } from '../../../../preload/contract/history.ts'
import type { ExactMoment } from '../../../../preload/contract/moment.ts'
import type { Kernel } from '../../../kernel/kernel.ts'
import { shortText } from '../../../kernel/short-text.ts'
import type { Span } from '../../../kernel/trace.ts'
import type { ProgramRun, UserCommand } from '../../../node/runtime/processes/user-commands.ts'
import { isTestedIn } from '../../../programs/shell/syntax/tested-commands.ts'
import { Command, discoveryPath, nameOf, textMax } from './command.ts'
import { withOccurrence, type HappeningOccurrence } from './happenings.ts'
import { typedText } from './typed-text.ts'
import { CallPaths } from './call-paths.ts'
import type { CallTrace } from '../../../kernel/network/call-trace.ts'

export const notableMax = 200
export const othersMax = 100
const wordsMax = 60
const rootsMax = 40
/** An adopted span's descendants are among this many of the newest spans. */
const adoptedMax = 5_000
const errorLine = /^(?:error: |\s*\[ERROR [^\]]+\]: |(?=The connection to |Unable to connect |curl: |wget: ))(.+)/im

/** The log's entries that begin a story, and which of them a span follows from. */
export class Stories {
  readonly listeners = new Set<() => void>()
  readonly close: () => void = () => {}
  readonly #kernel: Kernel
  /** Oldest first. */
  readonly #commands = new Map<string, Command>()
  readonly #byRoot = new WeakMap<Span, Command>()
  /** Parallel to the trace's ring of spans. */
  readonly #bySpan: (Command | undefined)[] = []
  /** The commands of one typed line by their words, so that a loop counts once. */
  readonly #byLine = new WeakMap<object, Map<string, Command>>()
  readonly #byCall = new WeakMap<CallTrace, string>()
  #outsideCount = 0
  #callCount = 0

  constructor(kernel: Kernel) {
    const { trace } = (this.#kernel = kernel)
    if (trace.keepsHistory)
      this.close = trace.onSpan(({ id, parent }) => (this.#bySpan[this.#placeOf(id)] = this.ofSpan(parent)), 'start')
  }

  get(id: string): Command | undefined {
    return this.#commands.get(id)
  }

  /** The oldest that matches. */
  find(matches: (command: Command) => boolean): Command | undefined {
    return [...this.#commands.values()].find(matches)
  }

  /** Lists the commands of the line on which this one was typed, oldest first. */
  lineOf(command: Command): Command[] {
    if (command.lineId === undefined) return [command]
    return [...this.#commands.values()].filter(({ lineId }) => lineId === command.lineId)
  }

  /** Newest first. */
  ofComponents(names: readonly ComponentName[]): Command[] {
    return [...this.#commands.values()].filter(({ components }) => names.some((name) => components.has(name))).reverse()
  }

  /** Newest first. */
  list(): CommandSummary[] {
    return [...this.#commands.values()].reverse().map((command) => command.summary())
  }

  ofSpan(spanId: number): Command | undefined {
    return this.#kernel.trace.get(spanId) && this.#bySpan[this.#placeOf(spanId)]
  }

  /** The moment before the first command that sent one of these requests. */
  before(rootIds: readonly number[]): ExactMoment | undefined {
    return [...this.#commands.values()].find((each) => each.rootIds.some((id) => rootIds.includes(id)))?.entered
  }

  /** Moves a span, and what it has caused so far, to a story. */
  adopt(spanId: number, command: Command): void {
    const { trace } = this.#kernel
    if (!trace.get(spanId) || trace.newest - spanId > adoptedMax) return
    const moved = new Set([spanId])
    for (let id = spanId + 1; id <= trace.newest; id++) if (moved.has(trace.get(id)!.parent)) moved.add(id)
    for (const id of moved) this.#bySpan[this.#placeOf(id)] = command
  }

  ofRoot(root: Span | undefined): Command | undefined {
    return root && this.#byRoot.get(root)
  }

  /** Adds what a client outside the lab did without a request to the API. */
  addOutside(name: Command['name'], start: number): Command {
    return this.#add(new Command(this.#kernel, { id: -++this.#outsideCount, start, where: '@outside' }, name))
  }

  /** The story of a call that the user has asked to see. A branch lacks it, so it takes none of the other IDs. */
  ofCall(call: CallTrace, title: string): Command {
    const known = this.get(this.#byCall.get(call) ?? '')
    if (known) return known
    const span = { id: Number.MIN_SAFE_INTEGER + this.#callCount++, start: call.startedAt, where: '@outside' }
    const command = Object.assign(new Command(this.#kernel, span, title), { origin: 'cluster', calls: new CallPaths() })
    command.calls.add(call)
    this.#byCall.set(call, this.#add(command).id)
    this.changed()
    return command
  }

  addFault(title: string, start: number): Command {
    return Object.assign(this.addOutside(title, start), { origin: 'fault' })
  }

  /** The story of something that the cluster does by itself. A CronJob's next run, or a workload's next failure, continues it. */
  ofCluster({ type, workload, title }: HappeningOccurrence, withinMs: number): Command {
    const now = this.#kernel.now()
    const topic =
      type === 'scaled' || type === 'elected' ? undefined : `${type === 'ran' ? 'runs' : 'failures'} ${workload}`
    const continued = topic && this.find((command) => command.topic === topic && now - command.activeAt < withinMs)
    return continued || Object.assign(this.addOutside(title, now), { origin: 'cluster', topic })
  }

  happened(story: Command, occurrence: HappeningOccurrence): void {
    story.happenings = withOccurrence(story.happenings, occurrence, this.#kernel.now())
    // It may have begun with only a sign of what followed, such as a failed probe.
    if (story.topic && !story.happenings.some(({ title }) => title === story.name)) story.name = occurrence.title
    this.changed()
  }

  started(entry: Command, { line, argv: typed }: ProgramRun, tool: UserCommand): void {
    if (typed[1]?.startsWith('__complete')) return
    const argv = typed.slice(0, wordsMax).map((word) => shortText(word, textMax))
    const words = argv.join('\0')
    const ofLine = (line && this.#byLine.get(line)) ?? new Map<string, Command>()
    const command = (entry.story = this.get(ofLine.get(words)?.id ?? '') ?? this.#add(entry))
    if (command === entry) {
      const subcommands = argv.slice(1, 2).filter((word) => /^[a-z][a-z-]*$/.test(word))
      command.name = { program: tool.span.name, subcommands }
      command.start = { argv, line: line && { text: shortText(line.text, textMax) } }
      command.typed = line && typedText(line.text, argv)
      command.lineId = line && ([...ofLine.values()][0] ?? command).id
      if (line && ofLine.size < othersMax) this.#byLine.set(line, ofLine.set(words, command))
    }
    command.running = tool.span
    command.exitCode = command.error = undefined
    tool.id = command.id
    command.isInterrupted = false
    tool.onError = (output) => {
      const text = errorLine.exec(output)?.[1]
      command.error ??= text && shortText(text, textMax)
    }
    tool.onInterrupt = () => (command.isInterrupted = true)
    tool.onExit = (exitCode) => {
      if (command.running !== tool.span) return
      Object.assign(command, { running: undefined, exitCode, endedAt: this.#kernel.now() })
      if (command.failed && line) command.isTested ??= isTestedIn(line.text, typed)
      this.changed()
    }
    this.#begins(tool.span, command)
  }

  requested({ story: command, entered }: Command, root: Span): void {
    const { command: named, method } = root.attributes
    if (!this.#commands.has(command.id)) this.#add(command)
    command.entered ??= entered
    if (command.rootIds.length === 0 && named !== undefined) command.name = nameOf(root)
    else if (!command.invocation && command.wrote && method !== 'GET') command.didMore ||= command.name !== nameOf(root)
    const [path = ''] = String(root.attributes.path ?? '').split('?')
    const isListed = command.rootIds.length === 0 || !discoveryPath.test(path)
    if (isListed && command.rootIds.length < rootsMax) command.rootIds.push(root.id)
    if (method === 'DELETE' && command.deleted.length < rootsMax)
      command.deleted.push(path.split('/').slice(-2).join('/'))
    command.wrote ||= method !== 'GET' && method !== 'HEAD'
    command.lastRequestAt = command.activeAt = root.start
    command.hasEffects ||= method === undefined
    this.#begins(root, command)
  }

  /** Call when a branch begins, which ends the running commands. It leaves out those that have done nothing yet. */
  dropUnfinished(): void {
    for (const { id, running, notable, wrote, calls } of this.#commands.values())
      if (running && !notable && !wrote && !calls) this.#commands.delete(id)
    this.changed()
  }

  changed(): void {
    for (const listener of this.listeners) listener()
  }

  #placeOf(spanId: number): number {
    return (spanId - 1) % this.#kernel.trace.capacity
  }

  #begins(root: Span, command: Command): void {
    this.#byRoot.set(root, command)
    if (this.#kernel.trace.keepsHistory) this.#bySpan[this.#placeOf(root.id)] = command
    this.changed()
  }

  /** Reads and the cluster's own stories cannot push out the commands that changed something. */
  #add(command: Command): Command {
    if (this.#commands.size >= notableMax + othersMax) {
      const all = [...this.#commands.values()]
      const others = all.filter(({ notable, origin }) => !notable || origin === 'cluster')
      const [oldest] = others.length >= othersMax ? others : all
      if (oldest) this.#commands.delete(oldest.id)
    }
    this.#commands.set(command.id, command)
    return command
  }
}
