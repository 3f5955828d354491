import { textResponse } from '../../../kernel/http.ts'
import type { Connection } from '../../../kernel/network/connection.ts'
import { isServerHello, isTlsAlert } from '../../../kernel/tls.ts'
import { activeSandbox } from '../pleg/pod-runtime.ts'
import { findWorker, type KubeletRequest } from './request.ts'
import type { PortForwardFrame, RelayedMessage } from '../../../api/contracts/kubelet-streams.ts'
import type { CallTrace } from '../../../kernel/network/call-trace.ts'
import { dialCall } from '../../../kernel/network/dial-call.ts'

/**
 * /portForward/{namespace}/{pod}: forwards connections to ports in the pod's network namespace. Data passes as raw
 * bytes in both directions.
 */
export function servePortForward({ exchange, segments, parts }: KubeletRequest): void {
  const { dependencies, registry } = parts
  const worker = findWorker(registry, segments[0], segments[1])
  if (!worker) return exchange.respond(textResponse(404, 'pod does not exist'))
  const sandbox = activeSandbox(dependencies.cache.known(worker.uid))
  const stack = sandbox && dependencies.runtime.sandboxStack(sandbox.id)
  if (!sandbox || !stack) return exchange.respond(textResponse(500, 'unable to do port forwarding: pod is not running'))

  const connections = new Map<number, Promise<Connection | undefined>>()
  const send = (frame: PortForwardFrame | RelayedMessage, bytes = 0): void =>
    exchange.send(frame, { kind: 'stream', label: 'port-forward', bytes })
  const drop = (id: number): void => {
    void connections.get(id)?.then((connection) => connection?.close())
    connections.delete(id)
  }
  /** A client inside the lab has begun its call already. */
  const dial = (port: number, begun: CallTrace | undefined): Promise<Connection> => {
    const to = { address: '127.0.0.1', port }
    const { name } = dependencies.process
    if (begun) return stack.dial(to, 'tcp', undefined, name, Object.assign(begun, { isForwarded: true }))
    const source = stack.network.calls.fromHost(stack, to, `port ${port} of pod ${segments[1]}`)
    source.call.isForwarded = true
    return dialCall(source, to, 'tcp', name)
  }
  const openPort = (id: number, port: number, relayed = false, call?: CallTrace): void => {
    connections.set(
      id,
      dial(port, call).then(
        (connection) => {
          connection.onMessage((message) => {
            if (relayed) return send({ channel: 'message', id, message }, message.bytes)
            const { body } = message
            if (body instanceof Uint8Array) {
              if (body.length > 0) send({ channel: 'data', id, bytes: body }, body.length)
            } else if (isServerHello(body) || isTlsAlert(body)) send({ channel: 'handshake', id, message: body })
          })
          connection.onClose(() => {
            if (connections.delete(id)) send({ channel: 'close', id })
          })
          // Some servers send first, and only notice a connection at its first message, so send an empty one.
          if (!relayed) connection.send({ kind: 'stream', label: 'connect', bytes: 0, body: new Uint8Array(0) })
          return connection
        },
        () => {
          const namespace = `/var/run/netns/cni-${sandbox.id.slice(0, 8)}`
          send({
            channel: 'error',
            id,
            message: `error forwarding port ${port} to pod ${sandbox.id}, uid : failed to execute portforward in network namespace ${JSON.stringify(namespace)}: failed to connect to localhost:${port} inside namespace ${JSON.stringify(sandbox.id)}, IPv4: dial tcp4 127.0.0.1:${port}: connect: connection refused IPv6 dial tcp6: address localhost: no suitable address `,
          })
          connections.delete(id)
          send({ channel: 'close', id })
          return undefined
        },
      ),
    )
  }
  exchange.open({ status: 101, headers: { connection: 'Upgrade', upgrade: 'portforward.k8s.io' } })
  exchange.onData((data) => {
    const frame = data as PortForwardFrame | RelayedMessage
    if (frame.channel === 'open') openPort(frame.id, frame.port, frame.relayed, frame.call)
    else if (frame.channel === 'message') void connections.get(frame.id)?.then((open) => open?.send(frame.message))
    else if (frame.channel === 'close') drop(frame.id)
    else if (frame.channel === 'handshake')
      void connections.get(frame.id)?.then((connection) =>
        connection?.send({
          kind: 'stream',
          label: `TLS: ${frame.message.type.replace('-', ' ')}`,
          bytes: 0,
          body: frame.message,
          isHandshake: true,
        }),
      )
    else if (frame.channel === 'data') {
      void connections
        .get(frame.id)
        ?.then((connection) =>
          connection?.send({ kind: 'stream', label: 'port-forward', bytes: frame.bytes.length, body: frame.bytes }),
        )
    }
  })
  exchange.onCancel(() => {
    for (const id of [...connections.keys()]) drop(id)
  })
}
