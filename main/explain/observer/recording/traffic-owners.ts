import { isRunOf, type Invocation } from '../../../../preload/contract/invocation.ts'
import type { CallSource } from '../../../kernel/network/call-watcher.ts'
import type { NetworkStack } from '../../../kernel/network/stack.ts'
import type { Kernel } from '../../../kernel/kernel.ts'
import type { Command } from '../history/command.ts'
import type { Stories } from '../history/stories.ts'
import type { CallTrace } from '../../../kernel/network/call-trace.ts'

const networkTool = /(?:^|\/)(curl|wget|nc|nslookup|dig|host)$/
/** The runtime starts no span for these, so their first call begins their story. */
const databaseClient = /^(psql|pg_isready|mysql|mariadb|mysqladmin|redis-cli|valkey-cli|mongosh|mongo|telnet)$/
/** How long a command counts as running, where its end is not known. */
const activeMs = 60_000
/** An application's outcome that comes and goes is recorded again only after this long. */
const flapMs = 60_000
/** Further different connections and lookups are left out, and the story is marked as partial. */
const perCommandMax = 60
/** An application's calls to further addresses and names are not recorded. */
const perClientMax = 50

/** Tells whether a command runs, in a pod, a program that the user names. */
export const opensSession = (invocation: Invocation | undefined): boolean =>
  isRunOf({ invocation }, 'kubectl', 'exec', 'attach', 'run', 'debug')

interface Outcomes {
  last: string
  readonly recordedAt: Map<string, number>
}

/** Decides whose doing a connection or a lookup is, and whether it adds anything to the history. */
export class TrafficOwners {
  readonly #kernel: Kernel
  readonly #commands: Stories
  readonly #ofCommand = new WeakMap<Command, Set<string>>()
  readonly #ofClient = new WeakMap<NetworkStack, Map<string, Outcomes>>()
  readonly #ofCall = new WeakMap<CallTrace, Command>()
  readonly #ofLine = new WeakMap<object, Command>()
  readonly #fromHost = new Map<string, Command>()

  constructor(kernel: Kernel, commands: Stories) {
    this.#kernel = kernel
    this.#commands = commands
  }

  /**
   * An application's traffic descends from the span of the command that created its pod, so the span is not enough:
   * the command must have asked for the program, and still be waiting for it.
   */
  commandOf({ stack, origin, call }: CallSource): Command | undefined {
    const known = call && this.#ofCall.get(call.root)
    if (known) return known
    if (!origin && !stack.parent) return undefined
    const ownId = origin?.command?.id
    const command = ownId === undefined ? this.#commands.ofSpan(this.#kernel.trace.current) : this.#commands.get(ownId)
    if (!command) return undefined
    if (networkTool.test(command.invocation?.program ?? '')) return command.running ? command : undefined
    if (ownId !== undefined || !opensSession(command.invocation)) return undefined
    // What an exec session leaves running is the pod's.
    if (origin?.fromExecSession && origin.actor !== 'user') return undefined
    if (command.running) return command
    if (this.#kernel.now() - command.lastRequestAt > activeMs) return undefined
    const isNamedTool = origin?.isMain && networkTool.test(origin.argv?.[0] ?? '')
    return isNamedTool || (!command.start && origin?.fromExecSession) ? command : undefined
  }

  /** The command that makes a call itself. A server that it has woken makes its own. */
  claim(call: CallTrace, source: CallSource): Command | undefined {
    const { origin, hostTarget } = source
    if (!origin && !hostTarget) return undefined
    const command = hostTarget
      ? this.#hostCommand(hostTarget)
      : (this.#typedClient(call, source) ?? this.commandOf(source))
    if (!command || (origin && origin.actor !== 'user' && !command.changed)) return undefined
    this.#ofCall.set(call, command)
    return command
  }

  #typedClient({ program, startedAt }: CallTrace, { stack, origin }: CallSource): Command | undefined {
    const line =
      origin?.actor === 'user' && (origin.terminal?.commandLine ?? (!stack.parent && !origin.facts?.pod && origin))
    if (!line || !databaseClient.test(program)) return undefined
    const command = this.#ofLine.get(line) ?? this.#commands.addOutside({ program, subcommands: [] }, startedAt)
    this.#ofLine.set(line, command)
    return command
  }

  /** The lab sees no command on the user's computer, so a run of connections to one address stands for one. */
  #hostCommand(dialed: string): Command {
    const now = this.#kernel.now()
    for (const [key, { lastRequestAt }] of this.#fromHost)
      if (now - lastRequestAt > activeMs) this.#fromHost.delete(key)
    const command = this.#fromHost.get(dialed) ?? this.#commands.addOutside(`connection to ${dialed}`, now)
    command.lastRequestAt = now
    this.#fromHost.set(dialed, command)
    return command
  }

  isNewsOfCommand(command: Command, summary: string): boolean {
    const seen = this.#ofCommand.get(command) ?? new Set()
    if (seen.has(summary)) return false
    if (seen.size >= perCommandMax) {
      command.partial = true
      return false
    }
    this.#ofCommand.set(command, seen.add(summary))
    return true
  }

  /** A client's first call to a target is news, and so is a change of its outcome. */
  isNewsOfClient(client: NetworkStack, target: string, outcome: string): boolean {
    let targets = this.#ofClient.get(client)
    if (!targets) this.#ofClient.set(client, (targets = new Map<string, Outcomes>()))
    const known = targets.get(target)
    if (known ? known.last === outcome : targets.size >= perClientMax) return false
    const now = this.#kernel.now()
    const recordedAt = known?.recordedAt ?? new Map<string, number>()
    if (now - (recordedAt.get(outcome) ?? -Infinity) < flapMs) return false
    targets.set(target, { last: outcome, recordedAt: recordedAt.set(outcome, now) })
    return true
  }
}
