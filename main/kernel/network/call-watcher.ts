import type { Connection, DialError, Endpoint } from './connection.ts'
import type { Flow } from './flow.ts'
import type { Obstacle } from './obstacle.ts'
import type { NetworkStack } from './stack.ts'
import type { Actor } from '../sender.ts'
import type { CallTrace } from './call-trace.ts'
import type { LoginOutcome } from './hop.ts'

/** The container process that makes a call. A `ProcessContext` is one. */
export interface CallOrigin {
  readonly facts: { readonly container: string; readonly pod?: { namespace: string; name: string } } | undefined
  /** Learns of each TCP connection, with the name of the placeholder that it reached, and of each failed lookup. */
  readonly causes?:
    | {
        dialed(address: string, isConnected: boolean, placeholder: string | undefined): void
        unresolved(name: string): void
      }
    | undefined
  readonly fromExecSession: boolean
  readonly execSession?: { readonly spanId?: number } | undefined
  readonly argv?: readonly string[]
  readonly actor?: Actor
  readonly isMain?: boolean
  readonly terminal?: { readonly commandLine?: object | undefined } | undefined
  /** The user's command that it is, or was started by. */
  readonly command?: { readonly id?: string } | undefined
}

export interface CallSource {
  readonly stack: NetworkStack
  readonly origin?: CallOrigin | undefined
  readonly call?: CallTrace | undefined
  /** Set if the client is on the user's own computer: what it connects to. */
  readonly hostTarget?: string | undefined
}

export type NameOutcome =
  | 'resolved'
  | {
      readonly status: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED'
      readonly alias?: string | undefined
      readonly error?: string | undefined
    }

interface ObjectName {
  readonly namespace: string
  readonly name: string
}

/** A request that an Ingress or Gateway proxy has answered. */
export interface ProxiedRequest {
  /** The address that the connection came from, and the pod that sent the request, if it said so. */
  readonly peer: string
  readonly sender: ObjectName | undefined
  readonly call: CallTrace | undefined
  /** The Ingress or Gateway, if one matched. */
  readonly entry: (ObjectName & { readonly kind: string }) | undefined
  /** Absent if the proxy answered before it chose a backend. */
  readonly service: (ObjectName & { readonly port: number | string }) | undefined
  /** The last one that it tried. */
  readonly endpoint: Endpoint | undefined
  readonly status: number
  /** Why the proxy answered by itself. */
  readonly reason: string | undefined
}

/** A URL that a client has been given. */
export interface GivenUrl {
  readonly program: string
  readonly text: string
  /** Those that the client knows, the usual one first. */
  readonly schemes: readonly [string, ...string[]]
  readonly isReadable: boolean
}

export interface SentRequest {
  readonly path: string
  readonly headers?: Readonly<Record<string, string | undefined>>
}

/** Learns how calls end, from the code that decided it. It must only read. */
export interface CallWatcher {
  /** A retransmitted SYN is reported only if it gets through. */
  dialed(source: CallSource, to: Endpoint, flow: Flow, obstacle: Obstacle | undefined, error?: DialError['code']): void
  /** Follows at once on the `dialed` that got through. */
  opened(connection: Pick<Connection, 'closed'>): void
  /** A port was opened or closed. */
  listenersChanged(stack: NetworkStack): void
  /** Precedes the lookup. A client makes no call if it cannot read its URL. */
  readUrl(source: CallSource, url: GivenUrl): void
  lookedUp(source: CallSource, name: string, outcome: NameOutcome): void
  /** No name server answered. */
  lookupLost(source: CallSource, name: string): void
  /** A request to the real internet, which dials nothing. `status` is absent if the lab did not let it out. */
  fetched(source: CallSource, host: string, to: Endpoint, status: number | undefined): void
  proxied(proxy: NetworkStack, request: ProxiedRequest): void
  /** `destination` is absent if no connection was established, and `serverName` without TLS. */
  answered(
    source: CallSource,
    to: Endpoint,
    destination: Endpoint | undefined,
    request: SentRequest,
    outcome: number | Error,
    serverName: string | undefined,
  ): void
  /** `connection` is the server's end. `name` is the user, or the database if that is unknown. */
  loggedIn(
    server: NetworkStack,
    connection: Pick<Connection, 'remote' | 'call'>,
    outcome: LoginOutcome,
    name?: string,
  ): void
}
