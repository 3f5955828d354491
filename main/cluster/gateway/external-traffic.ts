import type { Machine } from '../../kernel/machine.ts'
import type { Connection, Endpoint, NetworkStack, Protocol } from '../../kernel/network.ts'
import {
  isServerHello,
  isTlsAlert,
  type ClientFinished,
  type ClientHello,
  type ServerHello,
  type TlsAlert,
} from '../../kernel/tls.ts'
import { bytesOf } from '../../control-plane/apiserver/listener/input.ts'

/** The label of what comes in through the host's doors to load balancers, as recorded. */
export const trafficLabel = 'traffic'

/** What happens at a door, as plain JSON: enough to do it again in a replay. */
export type TrafficInput =
  | {
      readonly type: 'open'
      readonly id: number
      readonly to: Endpoint
      readonly protocol?: Protocol
      /** Dial from this node, to reach its loopback address. */
      readonly machine?: string
    }
  /** What a client says in a TLS handshake. */
  | { readonly type: 'handshake'; readonly id: number; readonly message: ClientHello | ClientFinished }
  /** base64 */
  | { readonly type: 'data'; readonly id: number; readonly bytes: string }
  | { readonly type: 'close'; readonly id: number }

/** Who hears what a server in the cluster answers; called inside events. */
export interface TrafficListener {
  onData(bytes: Uint8Array): void
  onHandshake?(message: ServerHello | TlsAlert): void
  onEnd(): void
}

const silence: TrafficListener = { onData: () => {}, onEnd: () => {} }

/** Connections from the host into the simulated network, dialed by a stack of their own. Every method is to be called inside the event
 *  of the recorded input. */
export class OutsideTraffic {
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

  apply(input: TrafficInput, listener: TrafficListener = silence): void {
    if (input.type === 'open') {
      const stack = input.machine === undefined ? this.#stack : this.#machines.get(input.machine)?.stack
      if (!stack) return listener.onEnd()
      // In a branch, a new connection may have the id of one that was disconnected.
      const end = (): void => {
        if (this.#open.get(input.id) === dialed && this.#open.delete(input.id)) listener.onEnd()
      }
      const dialed: Promise<Connection | undefined> = stack
        .dial(input.to, input.protocol ?? 'tcp', undefined, 'host')
        .then(
          (connection) => {
            connection.onMessage(({ body }) => {
              if (body instanceof Uint8Array) listener.onData(body)
              else if (isServerHello(body) || isTlsAlert(body)) listener.onHandshake?.(body)
            })
            connection.onClose(end)
            // Some servers speak first: they learn of a connection by its first message.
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
        open?.send({ kind: 'traffic', label: `TLS: ${body.type.replace('-', ' ')}`, bytes: 0, body }),
      )
    } else if (input.type === 'data') {
      const bytes = bytesOf(input.bytes)
      void connection?.then((open) => open?.send({ kind: 'traffic', label: 'data', bytes: bytes.length, body: bytes }))
    } else {
      this.#open.delete(input.id)
      void connection?.then((open) => open?.close())
    }
  }
}
