import type { Scope } from '../scope.ts'
import type { TrafficKind } from '../traffic-kind.ts'
import { because } from '../failure-cause.ts'
import type { CallTrace } from './call-trace.ts'

/** One message on a connection. `body` is passed by reference, and must not change after it is sent. */
export interface Message {
  readonly kind: TrafficKind
  /** A short description for the user, such as `POST /api/v1/namespaces/default/pods`. */
  readonly label: string
  /** The size that it would have on a real network, or 0 if unknown. */
  readonly bytes: number
  readonly body: unknown
  /** It belongs to a TLS handshake, and carries no application data. */
  readonly isHandshake?: true
}

export interface Endpoint {
  readonly address: string
  readonly port: number
}

/** Formats an endpoint as `10.0.0.1:80` or `[fd00::1]:80`. */
export function hostPort({ address, port }: Endpoint): string {
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`
}

/** Why a connection ended: one side closed it, one side crashed (`reset`), or nothing got through (`timeout`). */
export type CloseReason = 'closed' | 'reset' | 'timeout'

/** A reliable, ordered stream of messages, like TCP's stream of bytes. */
export interface Connection {
  readonly id: number
  readonly local: Endpoint
  readonly remote: Endpoint
  /** The original destination, before DNAT. */
  readonly dialed: Endpoint
  readonly closed: boolean
  /** The call that opened it. */
  readonly call?: CallTrace | undefined
  /** The process at this end. While it is frozen, messages wait as in a socket's buffer. */
  owner?: Scope | undefined
  send(message: Message): void
  /** Messages that arrive before a handler is set are buffered. */
  onMessage(handler: (message: Message) => void): void
  onClose(handler: (reason: CloseReason) => void): void
  close(reason?: CloseReason): void
}

/** A failed dial. The message is that of Go's net package. */
export class DialError extends Error {
  readonly code: 'refused' | 'timeout' | 'unreachable'
  constructor(code: DialError['code'], to: Endpoint) {
    const reason = {
      refused: 'connect: connection refused',
      timeout: 'i/o timeout',
      unreachable: 'connect: no route to host',
    }[code]
    super(
      isHostName(to.address) ? `dial tcp: lookup ${to.address}: no such host` : `dial tcp ${hostPort(to)}: ${reason}`,
    )
    this.code = code
    because(this, isHostName(to.address) ? { reason: 'unknown-host', host: to.address } : { reason: code })
  }
}

/** A client that cannot resolve a name dials the name itself, which fails at once. */
export const isHostName = (address: string): boolean => !/^[\d.]*$|[:/]/.test(address)

export type Protocol = 'tcp' | 'udp' | 'sctp'

/** An open connection with its address translations, as conntrack would list it. */
export interface OpenConnection {
  readonly protocol: Protocol
  readonly source: Endpoint
  /** The destination before DNAT. `target` is the destination after it. */
  readonly dialed: Endpoint
  readonly target: Endpoint
  /** The source after SNAT, as the target sees it. */
  readonly seenAs: Endpoint
  /** Whether the queried stack is the client side. */
  readonly isDialer: boolean
}
