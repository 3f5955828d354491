import { baseName } from '../files/path.ts'
import type { Span } from '../../../kernel/trace.ts'
import type { PidNamespace } from './pid-namespace.ts'
import type { ProcessContext } from './program.ts'

/** The programs whose runs the window can follow. */
const clusterTools = /^(?:kubectl|helm|kubeadm|etcdctl|crictl|docker|podman|curl|wget|nc|nslookup|dig|host)$/

const changesUnit = (argv: readonly string[]): boolean =>
  argv.some((word) => /^(?:start|stop|restart|kill|--now)$/.test(word))

/** The program that a command runs. On the nodes, `k` is a link to kubectl. */
export const programOf = ([name = '']: readonly string[]): string => baseName(name).replace(/^k$/, 'kubectl')

export interface ProgramRun {
  readonly machine: string
  readonly argv: readonly string[]
  /** The file that a shell redirects its output to, as it was typed. */
  readonly output?: string | undefined
  readonly cwd: string
  /** The same object for all commands of one typed line. */
  readonly line: { readonly text: string } | undefined
  readonly time: number
}

/** A run of a cluster tool that the user started. The observer sets the optional fields. */
export interface UserCommand {
  readonly span: Span
  id?: string
  /** Gets what its own process writes to stderr. */
  onError?: (output: string) => void
  onInterrupt?: () => void
  onExit?: (exitCode: number) => void
}

/** The span event for a line that the user's shell on a node begins to run. */
export interface LineStart {
  readonly name: 'line-start'
  readonly machine: string
  readonly text: string
}

/** The span event for what the user or a script runs on a node, and for the user's tools in a pod. */
export interface RunStart {
  readonly name: 'run-start'
  readonly run: ProgramRun
  /** Absent in a pod, and for what a shell does outside itself without a program, such as `kill`. */
  readonly process?: ProcessContext | undefined
  readonly tool?: UserCommand | undefined
}

const isUsers = (process: ProcessContext): boolean => !process.facts?.pod && process.actor !== 'workload'

function report(
  { cwd, terminal }: ProcessContext,
  { kernel, stack }: PidNamespace,
  { argv, output, process, tool }: Pick<ProgramRun, 'argv' | 'output'> & Pick<RunStart, 'process' | 'tool'>,
): void {
  const run = { machine: stack.machine, argv, output, cwd, line: terminal?.commandLine, time: kernel.now() }
  const event: RunStart = { name: 'run-start', run, process, tool }
  kernel.trace.emit(0, event)
}

export function reportShellAction(
  shell: ProcessContext,
  namespace: PidNamespace,
  argv: readonly string[],
  output?: string,
): void {
  if (isUsers(shell)) report(shell, namespace, { argv, output })
}

/** Reports the program that `process` is about to run. Starts a trace if it is a cluster tool that the user started. */
export function beginCommand(process: ProcessContext, namespace: PidNamespace): UserCommand | undefined {
  const { kernel, stack, isShellLogin } = namespace
  const { argv } = process
  const name = programOf(argv)
  const isTool = clusterTools.test(name) || (name === 'systemctl' && changesUnit(argv))
  const isTraced = isTool && (isShellLogin || process.terminal?.commandLine) && process.actor === 'user'
  const tool: UserCommand | undefined = isTraced
    ? { span: kernel.trace.start(`${name}@${stack.machine}`, name, { program: name }, 0) }
    : undefined
  if (isUsers(process)) report(process, namespace, { argv, process, tool })
  else if (tool) report(process, namespace, { argv, tool })
  if (tool?.id) process.terminal?.mark({ type: 'command', id: tool.id })
  return tool
}

/** The id of the user's command that a process is, or was started by. */
export const commandOf = (context: Pick<ProcessContext, 'command'>): string | undefined => context.command?.id
