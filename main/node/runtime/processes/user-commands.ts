import { baseName } from '../files/path.ts'
import type { Span, Trace } from '../../../kernel/trace.ts'
import type { PidNamespace } from './pid-namespace.ts'
import type { ProcessContext } from './program.ts'

/** The programs whose runs the window can follow. */
const clusterTools = /^(?:kubectl|helm|etcdctl|crictl|docker|podman|curl|wget|nc|nslookup|dig|host)$/

const changesUnit = (argv: readonly string[]): boolean =>
  argv.some((word) => /^(?:start|stop|restart|kill|--now)$/.test(word))

/** The program that a command runs. On the nodes, `k` is a link to kubectl. */
export const programOf = ([name = '']: readonly string[]): string => baseName(name).replace(/^k$/, 'kubectl')

/** The span event for a cluster tool that the user starts. The span ends with the attribute `exitCode`. */
export interface CommandStart {
  readonly name: 'command-start'
  readonly argv: readonly string[]
  readonly cwd: string
  /** The same object for all commands of one typed line. */
  readonly line: { readonly text: string } | undefined
  /** Set by the observer. */
  id?: string
}

/** The span event for a line that a cluster tool reports as an error. */
export interface CommandError {
  readonly name: 'command-error'
  readonly text: string
}

/** The span event for any program that the user or a script starts on a node. It starts no span. */
export interface ProgramStart {
  readonly name: 'program-start'
  readonly process: ProcessContext
  readonly machine: string
}

/** The span event for what a shell on a node does outside itself without a program, such as `kill`. */
export interface ShellAction extends Omit<ProgramStart, 'name'> {
  readonly name: 'shell-action'
  readonly words: readonly string[]
  /** The file that the command's output is redirected to, as it was typed. */
  readonly output: string | undefined
}

const isUsers = (process: ProcessContext): boolean => !process.facts?.pod && process.actor !== 'workload'

export function reportProgram(process: ProcessContext, { kernel, stack }: PidNamespace): void {
  if (!isUsers(process)) return
  const event: ProgramStart = { name: 'program-start', process, machine: stack.machine }
  kernel.trace.emit(0, event)
}

export function reportShellAction(
  action: Omit<ShellAction, 'name' | 'machine'>,
  { kernel, stack }: PidNamespace,
): void {
  if (!isUsers(action.process)) return
  const event: ShellAction = { name: 'shell-action', ...action, machine: stack.machine }
  kernel.trace.emit(0, event)
}

export interface UserCommand {
  readonly span: Span
  readonly start: CommandStart
}

/** Starts a trace for the program that `process` is about to run, if it is a cluster tool and the user started it. */
export function beginCommand(process: ProcessContext, namespace: PidNamespace): UserCommand | undefined {
  const line = process.terminal?.commandLine
  if (!namespace.isShellLogin && !line) return undefined
  const { argv, cwd } = process
  const tool = programOf(argv)
  const isTool = clusterTools.test(tool) || (tool === 'systemctl' && changesUnit(argv))
  if (!isTool || process.actor !== 'user') return undefined
  const { trace } = namespace.kernel
  const span = trace.start(`${tool}@${namespace.stack.machine}`, tool, { program: tool }, 0)
  const start: CommandStart = { name: 'command-start', argv, cwd, line }
  trace.emit(span.id, start)
  return { span, start }
}

/** The id of the user's command that a process is, or was started by. */
export const commandOf = (context: Pick<ProcessContext, 'command'>): string | undefined => context.command?.start.id

/** Call with what the command's own process writes to stderr. */
export function noteError(trace: Trace, { span }: UserCommand, output: string): void {
  const text = trace.keepsHistory && /^error: (.+)/im.exec(output)?.[1]
  if (!text) return
  const event: CommandError = { name: 'command-error', text }
  trace.emit(span.id, event)
}
