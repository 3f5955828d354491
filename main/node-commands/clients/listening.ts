import { CliError } from '../../cli/common/cli-error.ts'
import { withMistake } from '../../cli/common/mistake.ts'
import { hostPort, type Endpoint } from '../../kernel/network/connection.ts'
import { startedByUser } from '../host/login-files.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/** What a sealed branch publishes. The same command opens a port in the user's lab, so it says nothing of this. */
export const withheldPort = -1

/** Forwards a port on the host's 127.0.0.1 to an endpoint, which is dialed from the given node. Port 0: it has none. */
export type PublishPort = (machine: string, to: Endpoint) => { readonly port: Promise<number>; close(): void }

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
  const { kernel } = context.stack.network
  let opened = 0
  // Pause the simulation while the real socket opens, then resume the process in a separate event.
  kernel.hold(published.port.then((open) => (opened = open)))
  await context.sleep(1)
  const shown = kernel.readings.take('a port on this computer', () => opened)
  if (shown === withheldPort) return ''
  if (shown === 0) return 'Opening it on this computer needs the desktop app. In the lab, curl reaches it.\n'
  return `Open on this computer: ${scheme}://127.0.0.1:${shown}${path}\n`
}
