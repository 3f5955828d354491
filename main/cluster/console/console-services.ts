import type { Mark } from '../../../preload/contract/terminal-marks.ts'
import type { TrafficScore } from '../../../preload/contract/traffic.ts'
import type { Cluster } from '../cluster.ts'
import { notifying, openGate } from '../../kernel/output-gate.ts'
import type { PublishPort } from '../../node-commands/clients/listening.ts'
import { onFinishedCommand, type FinishedCommand } from '../../node-commands/host/finished-commands.ts'
import type { ShellPlace } from '../../programs/shell/interactive/shell-place.ts'
import { shellPlaces } from '../../programs/shell/interactive/waiting-shells.ts'
import type { ScoreCommand } from '../live-traffic/inputs.ts'
import { consoleLabel, ConsoleSessions, type ConsoleInput, type ConsoleOpen } from './console-sessions.ts'
import type { LabCapture } from './lab-capture.ts'
import { portPublisher, type NodePort } from './published-ports.ts'
import { commandRunner, type CommandResult, type NodeCommand } from './run-command.ts'

export type { FinishedCommand, ShellPlace }

/** By the `shell` of a prompt's mark. */
export type ShellPlaces = Readonly<Record<string, ShellPlace>>

export type LoginEvent =
  | { readonly type: 'output'; readonly bytes: Uint8Array; readonly marks?: readonly Mark[] }
  | { readonly type: 'unreachable'; readonly reason: string }
  /** Output is held back, because the host's disk refuses writes. */
  | { readonly type: 'blocked'; readonly message: string }
  | { readonly type: 'exit'; readonly exitCode: number; readonly lost: boolean }

export type LoginInput = Exclude<ConsoleInput, ConsoleOpen>

/** The login services, which only the lab can call, not a window. */
export interface ConsoleBridge {
  call(name: 'console.input', input: LoginInput): Promise<unknown>
  call(name: 'console.places', argument: null): Promise<ShellPlaces>
  call(name: 'console.run', command: NodeCommand): Promise<CommandResult>
  call(name: 'console.capture', argument: null): Promise<LabCapture>
  call(name: 'console.publish', target: NodePort): Promise<number>
  call(name: 'console.score', command: ScoreCommand): Promise<TrafficScore | undefined>
  listen(name: 'console.login', open: ConsoleOpen, onEvent: (event: LoginEvent) => void, onEnd: () => void): () => void
  /** The command lines that end in any node's terminal. */
  listen(
    name: 'console.finished',
    wanted: { withOutput: boolean },
    onEvent: (command: FinishedCommand) => void,
  ): () => void
}

interface Services {
  readonly calls: object
  readonly streams: object
}

/** Adds the logins of terminal tabs to the services of the cluster thread. */
export function withConsoleServices(cluster: Cluster, services: Services, publish: PublishPort): Services {
  const sessions = new ConsoleSessions(cluster)
  const { commandGate = openGate } = cluster.options
  const runPlain = commandRunner(cluster, sessions)
  const diagnosed = (result: CommandResult): Promise<CommandResult> =>
    import('./check-findings.ts').then(
      ({ withFindings }) => withFindings(cluster, result),
      () => result,
    )
  const run = (command: NodeCommand): Promise<CommandResult> => {
    if (command.wantsFindings)
      return runPlain(command).then((result) => (result.output.includes('not ok - ') ? diagnosed(result) : result))
    return command.wantsPictures
      ? import('./check-pictures.ts').then(
          ({ withPictures }) => withPictures(cluster, runPlain)(command),
          // A site that has gone offline must still grade.
          () => runPlain(command),
        )
      : runPlain(command)
  }
  const enter = (input: LoginInput): void => cluster.inputs.enter(consoleLabel, input, () => sessions.apply(input))
  const login = (open: ConsoleOpen, emit: (event: LoginEvent) => void): (() => void) => {
    const reason = whyUnreachable(cluster, open.machine)
    if (reason) {
      emit({ type: 'unreachable', reason })
      return () => {}
    }
    const gate = notifying(commandGate, (message) => emit({ type: 'blocked', message }))
    const send = (event: LoginEvent): void => gate(() => emit(event))
    cluster.inputs.enter(consoleLabel, open, () =>
      sessions.apply(open, {
        onOutput: (_, bytes, marks) => send({ type: 'output', bytes: new Uint8Array(bytes), ...(marks && { marks }) }),
        onExit: (exitCode, lost) => send({ type: 'exit', exitCode, lost }),
      }),
    )
    return () => enter({ type: 'close', id: open.id })
  }
  const finished = ({ withOutput }: { withOutput: boolean }, emit: (command: FinishedCommand) => void): (() => void) =>
    onFinishedCommand(cluster.kernel, (command) => emit(withOutput ? command : { ...command, output: '' }))
  return {
    calls: {
      ...services.calls,
      'console.input': enter,
      'console.places': () => shellPlaces(cluster.kernel),
      'console.run': (command: NodeCommand) =>
        run(command).then((result) => new Promise((resolve) => commandGate(() => resolve(result)))),
      'console.capture': async () => (await import('./lab-capture.ts')).captureLab(cluster),
      'console.publish': portPublisher(cluster, publish),
      'console.score': (command: ScoreCommand) => cluster.load.score(command),
    },
    streams: { ...services.streams, 'console.login': login, 'console.finished': finished },
  }
}

/** Has no side effects, so a tab that retries adds no inputs to the recording. */
function whyUnreachable(cluster: Cluster, machine: string): string | undefined {
  const nodes = [...cluster.nodes.values()]
  const [first] = nodes
  const node = machine === '' ? first : nodes.find(({ spec }) => [spec.name, spec.address].includes(machine))
  if (!node || !first) return undefined
  if (!node.machine.poweredOn) return `${node.spec.name} is down`
  return cluster.network.isPartitioned(first.spec.name, node.spec.name) ? `${node.spec.name} is unreachable` : undefined
}
