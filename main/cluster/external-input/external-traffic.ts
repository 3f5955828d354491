import type { Machine } from '../../kernel/machine.ts'
import type { Connection, Endpoint, Protocol } from '../../kernel/network/connection.ts'
import type { NetworkStack } from '../../kernel/network/stack.ts'
import {
  isServerHello,
  isTlsAlert,
  type ClientFinished,
  type ClientHello,
  type ServerHello,
  type TlsAlert,
} from '../../kernel/tls.ts'
import { decodeBase64 } from '../../api/machinery/codec/base64.ts'
import { dialCall } from '../../kernel/network/dial-call.ts'

/** The label of recorded inputs from the host's port forwarders. */
export const trafficLabel = 'traffic'

/** An event on a forwarded connection, as plain JSON so that it can be recorded and replayed. */
export type TrafficInput =
  | {
      readonly type: 'open'
      readonly id: number
      readonly to: Endpoint
      readonly protocol?: Protocol
      /** Dial from this node, to reach its loopback address. */
      readonly machine?: string
    }
  /** A client's TLS handshake message. */
  | { readonly type: 'handshake'; readonly id: number; readonly message: ClientHello | ClientFinished }
  /** `bytes` is base64. */
  | { readonly type: 'data'; readonly id: number; readonly bytes: string }
  | { readonly type: 'close'; readonly id: number }

/** Receives what the server in the cluster sends. Called inside events. */
export interface TrafficListener {
  onData(bytes: Uint8Array): void
  onHandshake?(message: ServerHello | TlsAlert): void
  onEnd(): void
}

const noopListener: TrafficListener = { onData: () => {}, onEnd: () => {} }

/**
 * Connections from the host into the simulated network, dialed from a dedicated network stack. Call every method inside
 * the event of a recorded input.
 */
export class ExternalTraffic {
  readonly #stack: NetworkStack
  readonly #machines: ReadonlyMap<string, Machine>
  readonly #open = new Map<number, Promise<Connection | undefined>>()

  constructor(stack: NetworkStack, machines: ReadonlyMap<string, Machine>) {
    this.#machines = machines
    this.#stack = stack
  }

  disconnect(): void {
    for (const id of [...this.#open.keys()]) this.apply({ type: 'close', id })
  }

  apply(input: TrafficInput, listener: TrafficListener = noopListener): void {
    if (input.type === 'open') {
      const stack = input.machine === undefined ? this.#stack : this.#machines.get(input.machine)?.stack
      if (!stack) return listener.onEnd()
      // In a branch, a new connection may have the id of one that was disconnected.
      const end = (): void => {
        if (this.#open.get(input.id) === dialed && this.#open.delete(input.id)) listener.onEnd()
      }
      const source = stack.network.calls.fromHost(stack, input.to)
      const dialed: Promise<Connection | undefined> = dialCall(source, input.to, input.protocol, 'host').then(
        (connection) => {
          connection.onMessage(({ body }) => {
            if (body instanceof Uint8Array) listener.onData(body)
            else if (isServerHello(body) || isTlsAlert(body)) listener.onHandshake?.(body)
          })
          connection.onClose(end)
          // A server accepts a connection at its first message. Send an empty one, for protocols in which the server
          // speaks first.
          if (input.protocol !== 'udp')
            connection.send({ kind: 'traffic', label: 'connect', bytes: 0, body: new Uint8Array(0) })
          return connection
        },
        () => void end(),
      )
      this.#open.set(input.id, dialed)
      return
    }
    const connection = this.#open.get(input.id)
    if (input.type === 'handshake') {
      const { message: body } = input
      void connection?.then((open) =>
        open?.send({
          kind: 'traffic',
          label: `TLS: ${body.type.replace('-', ' ')}`,
          bytes: 0,
          body,
          isHandshake: true,
        }),
      )
    } else if (input.type === 'data') {
      const bytes = decodeBase64(input.bytes)
      void connection?.then((open) => open?.send({ kind: 'traffic', label: 'data', bytes: bytes.length, body: bytes }))
    } else {
      this.#open.delete(input.id)
      void connection?.then((open) => open?.close())
    }
  }
}
