import { CliError } from '../../cli/common/cli-error.ts'
import { withMistake } from '../../cli/common/mistake.ts'
import { hostPort, type Endpoint } from '../../kernel/network/connection.ts'
import { startedByUser } from '../host/login-files.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/** What a sealed branch publishes. The same command opens a port in the user's lab, so it says nothing of this. */
export const withheldPort = -1

/** What an untrusted lab publishes until the user opens the port. */
export const awaitingClick = -2

export interface PublishedPort {
  /** The port on the host's 127.0.0.1, one of the values above, or 0 if the host has none. */
  readonly port: Promise<number>
  close(): void
}

/** Forwards a port on the host to an endpoint, which is dialed from the given node. */
export type PublishPort = (machine: string, to: Endpoint) => PublishedPort

/** Says where a node port is on the host, as `PublishedPort.port` does. It differs if another program has the number. */
export type FindNodePort = (protocol: string, nodePort: number) => Promise<number>

export const awaitingClickAdvice =
  "This lab is untrusted, so the port is closed on this computer. To open it, click the lab's name in the top bar."

const firstEphemeralPort = 40_000

/**
 * Returns the endpoint to listen on. Address `*` means all addresses, and port 0 picks a free port. Throws CliError
 * where bind(2) would fail.
 */
export function freeEndpoint({ stack }: ProcessContext, given: string, port: number): Endpoint {
  const address = ['0.0.0.0', '::', ''].includes(given) ? '*' : given === 'localhost' ? '127.0.0.1' : given
  const refusal = (reason: string): CliError =>
    new CliError(`listen tcp ${hostPort({ address: given, port })}: ${reason}`)
  if (port < 0 || port > 65_535) throw refusal('invalid port')
  if (!/^(\*|::1|127(\.\d+){3})$/.test(address) && !stack.owns(address)) {
    throw refusal('bind: cannot assign requested address')
  }
  const taken = stack
    .listening()
    .filter((each) => each.protocol === 'tcp' && (address === '*' || ['*', address].includes(each.address)))
    .map((each) => each.port)
  if (taken.includes(port)) throw withMistake(refusal('bind: address already in use'), { reason: 'port-in-use', port })
  let free = port || firstEphemeralPort
  while (taken.includes(free)) free++
  return { address, port: free }
}

/** Publishes a listener on the host until the process ends. Returns the line that shows its link, or ''. */
export async function hostLink(
  context: ProcessContext,
  publish: PublishPort | undefined,
  { address, port }: Endpoint,
  { scheme = 'http', path = '/' } = {},
): Promise<string> {
  if (!publish || !startedByUser(context)) return ''
  const published = publish(context.stack.machine, { address: address === '*' ? '127.0.0.1' : address, port })
  context.scope.onClose(() => published.close())
  const shown = await readHostPort(context, published.port)
  if (shown === awaitingClick) return `${awaitingClickAdvice}\n`
  if (shown === withheldPort) return ''
  if (shown === 0) return 'Opening it on this computer needs the desktop app. In the lab, curl reaches it.\n'
  return `Open on this computer: ${scheme}://127.0.0.1:${shown}${path}\n`
}

/** Brings a port's number into the simulation as a recorded reading. */
export async function readHostPort(context: ProcessContext, port: Promise<number>): Promise<number> {
  const { kernel } = context.stack.network
  let opened = 0
  // Pause the simulation while the real socket opens, then resume the process in a separate event.
  kernel.hold(port.then((open) => (opened = open)))
  await context.sleep(1)
  return kernel.readings.take('a port on this computer', () => opened)
}
