import type { Recovery } from '../../../preload/contract/bisect.ts'
import type { ObjectId } from '../../../preload/contract/finding.ts'
import type { ExactMoment } from '../../../preload/contract/moment.ts'
import { machineOf } from '../../../preload/contract/process-id.ts'
import type { ObjectChange } from '../../api/contracts/object-change.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { marksForDeletion } from '../../api/machinery/deletion.ts'
import type { Kernel } from '../../kernel/kernel.ts'
import type { Span } from '../../kernel/trace.ts'
import type { FileEdit, FileEdited } from '../../node/runtime/files/edit-log.ts'
import type { ProgramStart, ShellAction } from '../../node/runtime/processes/user-commands.ts'
import type { WatchedRequest } from '../evidence/api-calls.ts'
import { isClient, isKernelSetting, mayChangeUnseen, type ProgramRun } from './programs.ts'

// These limits are stated in docs/limits.md.
const changesMax = 200
const effectsMax = 200
const bytesMax = 8 * 1024 * 1024
const runsMax = 40
/** Without a session, a client's requests are one change if they are at most this far apart. */
const groupWindowMs = 400
/** Requests that change something without a write of the object. */
const actionPath = /\/(exec|attach|eviction|approval|status|ephemeralcontainers|resize)(\?|$)/

export interface LoggedWrite {
  readonly object: ObjectId
  readonly apiVersion: string
  /** Absent for a creation. */
  readonly before: KubeObject | undefined
  /** Absent for a creation and a deletion. */
  readonly after: KubeObject | undefined
}

export interface LoggedChange {
  /** The same in a lab and in its branches. */
  readonly id: number
  /** A branch from this moment has none of its effects. */
  readonly before: ExactMoment
  readonly run: ProgramRun | undefined
  /** For one that no program on a node made. */
  readonly title: string | undefined
  readonly rootId: number | undefined
  readonly recovery: Recovery | undefined
  readonly writes: LoggedWrite[]
  readonly edits: (FileEdit & { readonly machine: string })[]
  bytes: number
  /** It had more effects than are kept, so it has no undo. */
  isPartial: boolean
}

/** One run of a program, or one client's requests. It becomes a change with its first effect. */
interface Source {
  readonly run?: ProgramRun | undefined
  readonly title?: string | undefined
  readonly rootId?: number | undefined
  readonly recovery?: Recovery | undefined
  before: ExactMoment
  change?: LoggedChange
}

/** The user's commands, file edits and faults that may have changed the cluster, oldest first. */
export class ChangeLog {
  readonly changes: LoggedChange[] = []
  readonly #kernel: Kernel
  /** Newest first. */
  readonly #programs: (Source & { readonly run: ProgramRun; readonly process: { readonly ended: boolean } })[] = []
  readonly #bySession = new Map<string, Source>()
  readonly #byRoot = new WeakMap<Span, Source>()
  readonly #stops: readonly (() => void)[]
  #count = 0
  #bytes = 0

  constructor(kernel: Kernel) {
    const { trace } = kernel
    this.#kernel = kernel
    this.#stops = [
      trace.on<ProgramStart>('program-start', (_, start) => this.#started(start)),
      trace.on<ShellAction>('shell-action', (_, action) => this.#acted(action)),
      trace.on<FileEdited>('file-edited', (_, edited) => this.#edited(edited)),
      trace.onSpan((span) => span.parent === 0 && span.attributes.user === true && this.#requested(span), 'start'),
    ]
  }

  /** The last client that had started by `time`. */
  clientAt(time: number): ProgramRun | undefined {
    return this.#programs.find(({ run }) => run.time <= time && isClient(run))?.run
  }

  injected(title: string, recovery: Recovery | undefined): void {
    this.#changeOf({ title, recovery, before: this.#moment() })
  }

  wrote({ record: { attributes, sender }, userRoot }: WatchedRequest, { before, after, bytes }: ObjectChange): void {
    const source = userRoot ? this.#byRoot.get(userRoot) : sender?.actor === 'script' && this.#runningClient()
    const object = after ?? before
    if (!source || !attributes || !object || !['', 'scale'].includes(attributes.subresource)) return
    const change = this.#changeOf(source)
    const { name, namespace = '' } = object.metadata
    const isDeletion = marksForDeletion(before, object)
    if (!this.#admits(change, before ? bytes : 0)) return
    change.writes.push({
      object: { group: attributes.group, kind: object.kind ?? '', namespace, name },
      apiVersion: object.apiVersion ?? '',
      before,
      after: before && !isDeletion ? after : undefined,
    })
  }

  close(): void {
    for (const stop of this.#stops) stop()
  }

  #moment(): ExactMoment {
    return { time: this.#kernel.now(), events: this.#kernel.executed - 1 }
  }

  #started({ process, machine }: ProgramStart): void {
    const { argv, cwd, terminal } = process
    const run = { machine, argv, cwd, line: terminal?.commandLine?.text, time: this.#kernel.now() }
    const source = { run, process, before: this.#moment() }
    if (this.#programs.unshift(source) > runsMax) this.#programs.pop()
    if (mayChangeUnseen(argv)) this.#changeOf(source)
  }

  /** The shell lives on, so it does not join the programs, to which later edits are attributed. */
  #acted({ process: { cwd, terminal }, machine, words, output }: ShellAction): void {
    if (output !== undefined && !isKernelSetting(output.startsWith('/') ? output : `${cwd}/${output}`)) return
    const run = { machine, argv: words, output, cwd, line: terminal?.commandLine?.text, time: this.#kernel.now() }
    this.#changeOf({ run, before: this.#moment() })
  }

  #runningClient(machine?: string): Source | undefined {
    return this.#programs.find(
      ({ run, process }) => !process.ended && isClient(run) && run.machine === (machine ?? run.machine),
    )
  }

  #requested(root: Span): void {
    const { command, session, method, path = '' } = root.attributes
    const key = String(session ?? root.where)
    const last = this.#bySession.get(key)
    const isSame = last && (session !== undefined || root.start - last.before.time <= groupWindowMs)
    const run = isSame ? undefined : this.#runningClient(machineOf(root.where))?.run
    const title = String(command ?? root.name.split('?')[0])
    const source = isSame ? last : { run, title, rootId: root.id, before: this.#moment() }
    // An editor may stay open while other changes are made, so a change begins with the request that writes.
    source.before = this.#moment()
    this.#bySession.delete(key)
    this.#bySession.set(key, source)
    if (this.#bySession.size > runsMax) this.#bySession.delete(this.#bySession.keys().next().value!)
    this.#byRoot.set(root, source)
    if (actionPath.test(String(path)) && (method !== 'GET' || /\/exec/.test(String(path)))) this.#changeOf(source)
  }

  /** A write does not know its process, so this takes the newest program that runs there. A shell has its own. */
  #edited({ machine, edit }: FileEdited): void {
    const name = edit.path.slice(edit.path.lastIndexOf('/') + 1)
    const writer = this.#programs.find(
      ({ run, process, change }) =>
        run.machine === machine && !process.ended && (change ?? run.argv.some((word) => word.endsWith(name))),
    )
    const before = this.#moment()
    const source = writer?.change ? writer : { run: writer?.run, title: `Edit ${edit.path} on ${machine}`, before }
    const change = this.#changeOf(source)
    // The edit itself is kept, because its log notes a move only later.
    if (this.#admits(change, edit.before?.length ?? 0)) change.edits.push(Object.assign(edit, { machine }))
  }

  #changeOf(source: Source): LoggedChange {
    if (source.change) return source.change
    const { before, run, title, rootId, recovery } = source
    const empty = { writes: [], edits: [], bytes: 0, isPartial: false }
    source.change = { id: this.#count++, before, run, title, rootId, recovery, ...empty }
    if (this.changes.push(source.change) > changesMax) this.#bytes -= this.changes.shift()!.bytes
    return source.change
  }

  #admits(change: LoggedChange, bytes: number): boolean {
    change.isPartial ||= change.writes.length + change.edits.length >= effectsMax || change.bytes + bytes > bytesMax
    if (change.isPartial || change.id < this.changes[0]!.id) return false
    change.bytes += bytes
    this.#bytes += bytes
    while (this.#bytes > bytesMax && this.changes[0] !== change) this.#bytes -= this.changes.shift()!.bytes
    return true
  }
}
