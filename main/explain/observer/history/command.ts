import type { Recovery } from '../../../../preload/contract/bisect.ts'
import type { ComponentFault } from '../../../../preload/contract/component-health.ts'
import type { ComponentName } from '../../../../preload/contract/components.ts'
import type { LabEvidence } from '../../../../preload/contract/evidence.ts'
import type { CommandSummary, Happening } from '../../../../preload/contract/history.ts'
import type { Invocation } from '../../../../preload/contract/invocation.ts'
import type { ExactMoment } from '../../../../preload/contract/moment.ts'
import { machineOf, processOf } from '../../../../preload/contract/process-id.ts'
import type { Kernel } from '../../../kernel/kernel.ts'
import type { Span } from '../../../kernel/trace.ts'
import type { FileEdit } from '../../../node/runtime/files/edit-log.ts'
import type { ProgramRun } from '../../../node/runtime/processes/user-commands.ts'
import type { LoggedWrite } from './object-writes.ts'
import type { CallPaths } from './call-paths.ts'
import type { RefusedSession } from '../../../node/runtime/refusals/refused-session.ts'
import type { Prose } from '../../../text/marked-text.ts'

/** Says what the user did, to follow "you": "powered `worker-1` off". The caller chooses the words for a machine. */
export type PastAction = (nameOf: (machine: string) => Prose) => Prose

export const textMax = 300
export const discoveryPath = /^\/(version|openapi\/.*|api(\/v\w+)?|apis(\/[^/]+){0,2})$/
const verbs: Readonly<Record<string, string>> = { GET: 'Read', POST: 'Create', DELETE: 'Delete' }
/** SIGHUP, SIGINT, SIGPIPE and SIGTERM are how a user ends a command, or its terminal. */
const interruptedCodes = new Set([129, 130, 141, 143])

export type Failing = Pick<LabEvidence, 'calls' | 'failures' | 'closedEndpoints'>

/** The moment before the running event. */
export const momentOf = (kernel: Kernel): ExactMoment => ({ time: kernel.now(), events: kernel.executed - 1 })

/** An entry of the log, or the beginning of a story that the cluster has by itself. */
export class Command {
  readonly id: string
  readonly machine: string
  readonly startedAt: number
  readonly run: ProgramRun | undefined
  /** Its first request. */
  root: Span | undefined
  /** The moment before the line or the request that began it. */
  entered: ExactMoment | undefined
  /** Its session has a mark on the timeline. */
  isMarked = false

  /** Its number among the changes, which is the same in a lab and in its branches, or -1. */
  changeId = -1
  /** A branch from this moment has none of its effects. */
  before: ExactMoment
  recovery: Recovery | undefined
  readonly writes: LoggedWrite[] = []
  readonly edits: (FileEdit & { readonly machine: string })[] = []
  bytes = 0
  /** It had more effects than are kept, so it has no undo. */
  lostEffects = false

  /** The entry that has its story, with the fields below. A loop's runs share the first one's. */
  story: Command = this
  readonly rootIds: number[] = []
  readonly deleted: string[] = []
  readonly components = new Set<ComponentName>()
  origin: CommandSummary['origin'] = 'command'
  /** What it ran, or else a description. */
  name: Invocation | string
  /** For the cluster's own story: what continues it. */
  topic: string | undefined
  happenings: readonly Happening[] = []
  /** It wrote more than its description says. */
  didMore = false
  /** For a fault or an edit of a file: what the user did, as marked text that can follow "you". */
  pastAction: PastAction | undefined
  lineId: string | undefined
  /** A cluster tool's words and line, shortened. */
  start: Pick<ProgramRun, 'argv' | 'line'> | undefined
  /** Its words with their quotes and variables. See `typedText`. */
  typed: string | undefined
  /** The span of its running process. */
  running: Span | undefined
  exitCode: number | undefined
  /** It got Ctrl+C, after which kubectl exits with 1. */
  isInterrupted = false
  /** Its line has a plan for its failure. Worked out when it first fails. */
  isTested: boolean | undefined
  /** The first error that it printed. */
  error: string | undefined
  /** The last of its commands in a container that failed on a refusal. */
  refusedSession: { readonly spanId: number; readonly session: RefusedSession } | undefined
  /** What it did to its machine, in its own words. */
  report: string | undefined
  /** When it got its exit code. */
  endedAt = 0
  lastRequestAt = 0
  /** The time of its last record. */
  activeAt: number
  /** What the API server refused and did not accept later: written objects, and '' for the last request. */
  readonly refused = new Set<string>()
  wrote = false
  changed = false
  /** A component other than the API server worked for it. */
  hasEffects = false
  /** What was failing when it began. */
  failing: Failing | undefined
  /** The component's fault that kept its last request from being served. */
  outage: ComponentFault | undefined
  /** The connections and lookups that it made itself. */
  calls: CallPaths | undefined
  /** Some of its records were dropped. */
  partial = false

  constructor(kernel: Kernel, span: Pick<Span, 'id' | 'start' | 'where'>, name: Invocation | string, run?: ProgramRun) {
    // Span ids start again when the lab does.
    this.id = `${Math.round(span.start).toString(36)}-${span.id.toString(36)}`
    const machine = machineOf(span.where)
    this.machine = machine === 'outside' ? '' : machine
    this.startedAt = this.activeAt = span.start
    this.before = momentOf(kernel)
    this.name = name
    this.run = run
  }

  get invocation(): Invocation | undefined {
    return typeof this.name === 'string' ? undefined : this.name
  }

  get title(): string {
    const { name } = this
    if (typeof name !== 'string') return [name.program, ...name.subcommands].join(' ')
    return this.didMore ? `${name} and more` : name
  }

  get failed(): boolean {
    if (!this.start) return this.refused.size > 0
    return (
      this.exitCode !== undefined && this.exitCode !== 0 && !this.isInterrupted && !interruptedCodes.has(this.exitCode)
    )
  }

  get notable(): boolean {
    return this.changed || this.failed || this.hasEffects
  }

  summary(): CommandSummary {
    const { id, origin, title, start, typed, machine, startedAt, exitCode, failed, changed, notable, rootIds } = this
    const { argv, line } = start ?? {}
    const words = { argv, ...(typed && { typed }), line: line?.text, lineId: this.lineId }
    const outcome = {
      exitCode,
      endedAt: exitCode === undefined ? undefined : this.endedAt,
      failed,
      ...(failed && this.isTested && { isTested: true }),
      wrote: this.wrote,
      deleted: this.deleted,
      changed,
      notable,
      ...(this.calls && { hasCalls: true }),
      ...(this.happenings.length > 0 && { happenings: this.happenings }),
      components: [...this.components],
    }
    return { id, origin, title, invocation: this.invocation, machine, startedAt, rootIds, ...words, ...outcome }
  }
}

/** Reads the command that a client names in its `kubectl-command` header. A debugger's step describes itself there. */
export function invocationOf({ attributes: { command, stepped } }: Span): Invocation | undefined {
  if (command === undefined || stepped) return undefined
  const [program = '', ...subcommands] = String(command).split(' ')
  return { program, subcommands }
}

/** "window" and "client" (no User-Agent) are no program's name, so the request stands for them. */
export function nameOf(root: Span): Invocation | string {
  const { command, method, path } = root.attributes
  if (command !== undefined) return invocationOf(root) ?? String(command)
  const agent = processOf(root.where)
  if (agent !== 'window' && agent !== 'client') return { program: agent, subcommands: [] }
  const [route = ''] = String(path).split('?')
  return `${verbs[String(method)] ?? 'Change'} ${route.replace(/^\/(api|apis\/[^/]+)\/[^/]+\/(namespaces\/[^/]+\/(?=.))?/, '')}`
}
