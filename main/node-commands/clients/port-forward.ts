import { CliError } from '../../cli/common/cli-error.ts'
import { mistakeOf, withMistake, type Mistake } from '../../cli/common/mistake.ts'
import type { CommandContext } from '../../cli/kubectl/command.ts'
import type { ForwardedPort } from '../../cli/kubectl/pods/forwarded-ports.ts'
import type { Streams } from '../../cli/streams.ts'
import type { HttpStream } from '../../kernel/http.ts'
import { hostPort, type Connection, type Endpoint } from '../../kernel/network/connection.ts'
import { schemeOfPort } from '../../kernel/network/port-scheme.ts'
import type { PortForwardFrame, RelayedMessage } from '../../api/contracts/kubelet-streams.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { freeEndpoint, hostLink, type PublishPort } from './listening.ts'
import { refusalOf } from './server-connection.ts'

/** `kubectl port-forward` on a node: listens there and relays through the API server and the kubelet. */
export async function forwardPorts(
  context: ProcessContext,
  publish: PublishPort | undefined,
  { factory, flags, streams }: CommandContext,
  path: string,
  ports: readonly ForwardedPort[],
): Promise<void> {
  const stream = await factory.transport().stream({ method: 'POST', path, headers: {} })
  if (stream.response.status >= 400) throw refusalOf(stream.response)
  const tunnel = openTunnel(context, stream, streams)
  const addresses = flags.list('address').flatMap((each) => (each === 'localhost' ? ['127.0.0.1', '::1'] : [each]))
  let listening = false
  let mistake: Mistake | undefined
  for (const port of ports) {
    let first: Endpoint | undefined
    const failures: string[] = []
    for (const address of addresses) {
      try {
        const at = freeEndpoint(context, address, port.local)
        const holder = context.checkBind(at.port)
        context.scope.onClose(
          context.stack.listen(at.port, (client) => tunnel.relay(client, port), 'tcp', at.address, holder),
        )
        first ??= at
        port.local = at.port
        streams.out(`Forwarding from ${hostPort({ address, port: at.port })} -> ${port.remote}\n`)
      } catch (error) {
        if (!(error instanceof CliError)) throw error
        failures.push(error.message)
        mistake ??= mistakeOf(error)
      }
    }
    if (first) {
      listening = true
      streams.err(await hostLink(context, publish, first, { scheme: schemeOfPort(port.remote) }))
    } else streams.err(`Unable to listen on port ${port.local}: ${failures.join('; ')}\n`)
  }
  if (!listening) {
    const requested = ports.map(({ local, remote }) => `{${local} ${remote}}`).join(' ')
    const error = new CliError(`unable to listen on any of the requested ports: [${requested}]`)
    throw mistake ? withMistake(error, mistake) : error
  }
  await new Promise<void>((resolve, reject) => {
    streams.onInterrupt(resolve)
    void tunnel.lost.then(() => reject(new CliError('lost connection to pod')))
  })
}

interface Tunnel {
  readonly lost: Promise<void>
  relay(client: Connection, port: ForwardedPort): void
}

function openTunnel(context: ProcessContext, stream: HttpStream, streams: Streams): Tunnel {
  const clients = new Map<number, Connection>()
  let nextId = 1
  const send = (frame: PortForwardFrame | RelayedMessage, bytes = 0): void => stream.send(frame, bytes)
  context.scope.onClose(() => {
    for (const client of clients.values()) client.close('reset')
  })
  return {
    lost: new Promise((resolve) => {
      stream.onEnd(() => resolve())
      stream.onData((data) => {
        const frame = data as PortForwardFrame | RelayedMessage
        if (frame.channel === 'message') clients.get(frame.id)?.send(frame.message)
        else if (frame.channel === 'close') {
          clients.get(frame.id)?.close()
          clients.delete(frame.id)
        } else if (frame.channel === 'error') {
          streams.err(`${frame.message}\n`)
          resolve()
        }
      })
    }),
    relay(client, { local, remote }) {
      const id = nextId++
      clients.set(id, client)
      streams.out(`Handling connection for ${local}\n`)
      send({ channel: 'open', id, port: remote, relayed: true, call: client.call })
      client.onMessage((message) => send({ channel: 'message', id, message }, message.bytes))
      client.onClose(() => {
        if (clients.delete(id)) send({ channel: 'close', id })
      })
    },
  }
}
