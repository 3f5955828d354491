import type { Recovery } from '../../../../preload/contract/bisect.ts'
import type { Finding } from '../../../../preload/contract/finding.ts'
import { typedCommandsMax, type ExactMoment } from '../../../../preload/contract/moment.ts'
import { machineOf } from '../../../../preload/contract/process-id.ts'
import type { TimelineMark } from '../../../../preload/contract/time.ts'
import type { ObjectChange } from '../../../api/contracts/object-change.ts'
import { isWrite } from '../../../api/machinery/is-write.ts'
import type { Kernel } from '../../../kernel/kernel.ts'
import type { Span } from '../../../kernel/trace.ts'
import type { FileEdited } from '../../../node/runtime/files/edit-log.ts'
import type { LineStart, ProgramRun, RunStart } from '../../../node/runtime/processes/user-commands.ts'
import { sameReference } from '../../objects/object.ts'
import type { WatchedRequest } from '../evidence/api-calls.ts'
import { Changes } from './changes.ts'
import { Command, momentOf, nameOf, textMax } from './command.ts'
import { ObjectWrites, writeOf, type LoggedWrite } from './object-writes.ts'
import { isClient, isKernelSetting, mayChangeUnseen } from './programs.ts'
import { Stories } from './stories.ts'

export const marksMax = 500
const programsMax = 40
const sessionsMax = 300
/** Without a session, a client's requests are one command if they are at most this far apart. */
const groupWindowMs = 400
/** Requests that change something without a write of the object. */
const actionPath = /\/(exec|attach|eviction|approval|status|ephemeralcontainers|resize)(\?|$)/

interface Program {
  readonly command: Command
  readonly run: ProgramRun
  readonly process: { readonly ended: boolean }
}

/** Whether a finding blames the injected fault or the edit of a manifest with which this story began. */
export function isCausedBy({ history }: Finding, { origin, title, startedAt }: Command): boolean {
  if (origin !== 'fault' || !history) return false
  if (history.injected) return history.injected === title && history.worked === true && history.until === startedAt
  return history.change?.time === startedAt && !('kind' in history.change.target)
}

/**
 * What the user did: one entry for each typed line, run of a program, client's session, file edit and fault. Each list
 * selects from these, and has its own limit, so that a hundred reads do not push out the change that broke something.
 */
export class CommandLog {
  readonly stories: Stories
  readonly changes = new Changes()
  readonly writes = new ObjectWrites()
  /** For the timeline, oldest first. */
  readonly marks: TimelineMark[] = []
  /** Typed in the nodes' terminals, newest first. */
  readonly lines: Command[] = []
  readonly #kernel: Kernel
  /** Newest first. */
  readonly #programs: Program[] = []
  readonly #bySession = new Map<string, Command>()
  readonly #byRoot = new WeakMap<Span, Command>()
  readonly #stops: readonly (() => void)[]
  /** The moment before the last input that entered a line, until a command's first request claims it. */
  #entered: ExactMoment | undefined

  constructor(kernel: Kernel) {
    const { trace } = kernel
    this.#kernel = kernel
    this.stories = new Stories(kernel)
    this.#stops = [
      this.stories.close,
      trace.on<LineStart>('line-start', (_, { machine, text }) => {
        this.lines.unshift(this.#create(machine, text.slice(0, textMax)))
        this.lines.splice(typedCommandsMax)
      }),
      trace.on<RunStart>('run-start', (_, start) => this.#started(start)),
      trace.on<FileEdited>('file-edited', (_, edited) => this.#edited(edited)),
      trace.onSpan((span) => span.parent === 0 && span.attributes.user === true && this.#requested(span), 'start'),
    ]
  }

  /** The last client that had started by `time`. */
  clientAt(time: number): ProgramRun | undefined {
    return this.#programs.find(({ run }) => run.time <= time && isClient(run))?.run
  }

  /** The story of the change or the fault that a finding blames. */
  blamedFor(finding: Finding): Command | undefined {
    const { target, time } = finding.history?.change ?? {}
    if (!target || !('kind' in target)) return this.stories.find((story) => isCausedBy(finding, story))
    const isBlamed = (write: LoggedWrite): boolean => write.time === time && sameReference(write.object, target)
    return this.changes.list.find(({ writes }) => writes.some(isBlamed))?.story
  }

  /** Call in the event of an input that enters a line or runs a command. */
  lineEntered(): void {
    this.#entered = momentOf(this.#kernel)
  }

  /** Call before the fault takes effect. */
  injected(title: string, recovery: Recovery | undefined, causes: TimelineMark['causes']): Command {
    const command = Object.assign(this.stories.addFault(title, this.#kernel.now()), { recovery })
    this.changes.add(command)
    this.mark('fault', title, causes && { causes })
    return command
  }

  mark(type: TimelineMark['type'], text: string, details?: Pick<TimelineMark, 'causes' | 'hasNoStory'>): void {
    if (this.marks.push({ type, text, time: this.#kernel.now(), ...details }) > marksMax) this.marks.shift()
  }

  wrote(request: WatchedRequest, change: ObjectChange): void {
    const write = writeOf(request, change, this.#kernel.now())
    if (!write) return
    const { record, userRoot } = request
    // A script's requests have no root span.
    const command = userRoot
      ? this.#byRoot.get(userRoot)
      : record.sender?.actor === 'script' && this.#client(({ root }) => !root)
    if (command && this.changes.admits(command, change.before ? change.bytes : 0)) command.writes.push(write)
    this.writes.add(request, write, change.bytes)
  }

  close(): void {
    for (const stop of this.#stops) stop()
  }

  #create(machine: string, title = '', run?: ProgramRun): Command {
    return new Command(this.#kernel, { id: 0, start: this.#kernel.now(), where: `@${machine}` }, title, run)
  }

  #started({ run, process, tool }: RunStart): void {
    const { machine, argv, output, cwd } = run
    if (output !== undefined && !isKernelSetting(output.startsWith('/') ? output : `${cwd}/${output}`)) return
    const command = tool ? new Command(this.#kernel, tool.span, tool.span.name, run) : this.#create(machine, '', run)
    if (tool) this.stories.started(command, run, tool)
    if (process && this.#programs.unshift({ command, run, process }) > programsMax) this.#programs.pop()
    if (process ? mayChangeUnseen(argv) : !tool) this.changes.add(command)
  }

  /** A write does not know its process, so this takes the newest program that runs there. A shell has its own. */
  #edited({ machine, edit }: FileEdited): void {
    const name = edit.path.slice(edit.path.lastIndexOf('/') + 1)
    const changesNode = ({ changeId, root, run }: Command): boolean =>
      changeId >= 0 && (!root || mayChangeUnseen(run!.argv))
    const writer = this.#programs.find(
      ({ command, run, process }) =>
        run.machine === machine &&
        !process.ended &&
        (changesNode(command) || run.argv.some((word) => word.endsWith(name))),
    )
    const command =
      writer && changesNode(writer.command)
        ? writer.command
        : this.#create(machine, `Edit ${edit.path} on ${machine}`, writer?.run)
    // The edit itself is kept, because its log notes a move only later.
    if (this.changes.admits(command, edit.before?.length ?? 0)) command.edits.push(Object.assign(edit, { machine }))
  }

  /** The newest running client that matches. */
  #client(matches: (command: Command) => boolean): Command | undefined {
    return this.#programs.find(({ command, run, process }) => !process.ended && isClient(run) && matches(command))
      ?.command
  }

  #requested(root: Span): void {
    const { command: title, session, method, path, stepped } = root.attributes
    if (String(title).includes('__complete')) return
    const command = this.#senderOf(root)
    // An editor may stay open while other changes are made, so a change begins with the request that writes.
    if (command.changeId < 0) command.before = momentOf(this.#kernel)
    if (!command.root) {
      // A line's later commands, and clients outside the lab, begin with their first request.
      command.entered = (command.machine || stepped ? this.#entered : undefined) ?? momentOf(this.#kernel)
      this.#entered = undefined
      command.root = root
    }
    command.lastRequestAt = root.start
    this.#byRoot.set(root, command)
    this.stories.requested(command, root)
    if (typeof method !== 'string' || typeof path !== 'string') return
    if (actionPath.test(path) && (method !== 'GET' || path.includes('/exec'))) this.changes.add(command)
    if (command.isMarked || !isWrite(method, path)) return
    command.isMarked = session !== undefined
    const target = path.split('?')[0]!.replace(/^\/(api|apis\/[^/]+)\/[^/]+\/(namespaces\/[^/]+\/)?/, '')
    const sender = title ?? `${root.where.split('@')[0]} ${method}`
    if (!target.startsWith('leases')) this.mark('command', `${sender} (${target})`)
  }

  /** Groups requests into commands. */
  #senderOf(root: Span): Command {
    const { commandId, session, stepped } = root.attributes
    const key = String(session ?? commandId ?? root.where)
    let command = this.#bySession.get(key)
    if (!command || stepped || (session === undefined && root.start - command.lastRequestAt > groupWindowMs)) {
      command = this.#programs.find((each) => each.command.story.id === commandId && !each.command.root)?.command
      if (!command) {
        const client = this.#client(({ machine }) => machine === machineOf(root.where))
        command = new Command(this.#kernel, root, nameOf(root), client?.run)
        command.story = this.stories.get(String(commandId)) ?? command
      }
    }
    this.#bySession.delete(key)
    this.#bySession.set(key, command)
    if (this.#bySession.size > sessionsMax) this.#bySession.delete(this.#bySession.keys().next().value!)
    return command
  }
}
