import type { ClientHost } from '../../kernel/http.ts'
import type { CloseReason, Connection, Endpoint } from '../../kernel/network/connection.ts'
import { clientHandshake, RemoteAlert, type TlsAlert, type TlsClient } from '../../kernel/tls.ts'
import { clientOver, type Caller, type EtcdMaintenance } from './callers.ts'
import {
  EtcdError,
  type EtcdClient,
  type EtcdWatch,
  type WatchEnd,
  type WatchRequest,
  type WatchResponse,
} from './client.ts'
import { labelOf, type Frame, type Method, type Methods, type Outcome } from './wire.ts'
import { because, causeOf } from '../../kernel/failure-cause.ts'

/** Keepalive, as in the API server's etcd client: an idle connection is pinged, and closed if there is no reply. */
const pingAfterMs = 30_000
const pongWithinMs = 10_000

export interface EtcdEndpoint extends Endpoint {
  /** Overrides the client's `security`. */
  readonly security?: TlsClient | 'plain'
}

export interface EtcdClientOptions {
  /** Resolves an endpoint's host name at every dial. */
  readonly resolve?: (host: string) => string
  /** Called when a server has accepted a connection that has `security`. */
  readonly onConnected?: () => void
  readonly onConnectionError?: (endpoint: Endpoint, error: string) => void
  /** Ms until a call fails with `context deadline exceeded`. Default 10 000. */
  readonly timeoutMs?: number
  /** TLS settings, or `plain` for no TLS. Absent for cluster components, which etcd trusts without a handshake. */
  readonly security?: TlsClient | 'plain'
}

interface PendingCall {
  readonly deadline: number
  readonly cause: number
  readonly settle: (outcome: Outcome<Methods[Method]['response']>) => void
}

interface OpenWatch {
  readonly onResponse: (response: WatchResponse) => void
  readonly onEnd: (end: WatchEnd) => void
}

/**
 * An etcd client over the simulated network. Calls and watches share one connection, dialed on first use and redialed,
 * next endpoint first, after it breaks. Calls in flight then fail with `unavailable` and may or may not have been
 * applied. Watches end with `lost`, and the caller chooses the revision to resume from.
 */
export function etcdClient(
  process: ClientHost,
  endpoints: readonly EtcdEndpoint[],
  options: EtcdClientOptions = {},
): EtcdClient & EtcdMaintenance {
  return clientOver(new NetworkCaller(process, endpoints, options))
}

class NetworkCaller implements Caller {
  readonly #process: ClientHost
  readonly #endpoints: readonly EtcdEndpoint[]
  readonly #timeoutMs: number
  readonly #options: EtcdClientOptions
  /** The error to report if the connection closes before the server's first message. */
  #prefaceError: string | undefined
  #prefaceAlert: RemoteAlert | undefined
  #endpoint = 0
  #dialed!: Endpoint
  #connection: Promise<Connection> | undefined
  /** The established connection, on which frames are sent immediately and in order. */
  #open: Connection | undefined
  #nextId = 1
  /** In the order of their deadlines. */
  readonly #calls = new Map<number, PendingCall>()
  readonly #watches = new Map<number, OpenWatch>()
  #sweep: { cancel(): void } | undefined
  #lastReceivedAt = 0

  constructor(process: ClientHost, endpoints: readonly EtcdEndpoint[], options: EtcdClientOptions) {
    if (endpoints.length === 0) throw new Error('an etcd client needs at least one endpoint')
    this.#process = process
    this.#endpoints = endpoints
    this.#timeoutMs = options.timeoutMs ?? 10_000
    this.#options = options
    process.scope.onClose(
      () =>
        void this.#connection?.then(
          (open) => open.close('reset'),
          () => {},
        ),
    )
  }

  call<M extends Method>(method: M, request: Methods[M]['request']): Promise<Methods[M]['response']> {
    const id = this.#nextId++
    return new Promise<Methods[M]['response']>((resolve, reject) => {
      this.#calls.set(id, {
        deadline: this.#process.clock.now() + this.#timeoutMs,
        cause: this.#process.kernel.trace.current,
        settle: (outcome) => {
          this.#calls.delete(id)
          if ('error' in outcome) reject(outcome.error)
          else resolve(outcome.response as Methods[M]['response'])
        },
      })
      this.#armSweep()
      this.#send(
        labelOf(method, request),
        { type: 'call', id, method, request },
        () => this.#calls.has(id),
        (error) => this.#calls.get(id)?.settle({ error }),
      )
    })
  }

  watch(
    request: WatchRequest,
    onResponse: (response: WatchResponse) => void,
    onEnd: (end: WatchEnd) => void,
  ): EtcdWatch {
    const id = this.#nextId++
    this.#watches.set(id, { onResponse, onEnd })
    this.#send(
      `Watch ${request.key}`,
      { type: 'watch', id, request },
      () => this.#watches.has(id),
      (error) => this.#endWatch(id, { reason: 'lost', error }),
    )
    return {
      cancel: () => {
        if (this.#watches.delete(id) && this.#open) transmit(this.#open, 'Watch cancel', { type: 'watch-cancel', id })
      },
      requestProgress: () => {
        if (this.#watches.has(id) && this.#open) transmit(this.#open, 'Watch progress', { type: 'watch-progress', id })
      },
    }
  }

  /** Sends a frame with the current trace cause, once connected. Drops it if `wanted` returns false by then. */
  #send(label: string, frame: Frame, wanted: () => boolean, failed: (error: EtcdError) => void): void {
    if (this.#open) return transmit(this.#open, label, frame)
    const { trace } = this.#process.kernel
    const cause = trace.current
    this.#connect().then(
      (connection) => {
        if (!wanted()) return
        const present = trace.current
        trace.current = cause
        transmit(connection, label, frame)
        trace.current = present
      },
      (error: Error) => failed(new EtcdError('unavailable', `connection error: desc = "transport: ${error.message}"`)),
    )
  }

  #connect(): Promise<Connection> {
    if (this.#connection) return this.#connection
    const dialing = this.#dial(this.#endpoints.length).then((connection) => {
      this.#lastReceivedAt = this.#process.clock.now()
      this.#open = connection
      connection.onMessage((message) => this.#receive(message.body as Frame | TlsAlert))
      connection.onClose((reason) => this.#lost(dialing, reason))
      this.#armKeepalive(dialing, connection)
      return connection
    })
    this.#connection = dialing
    dialing.catch(() => {
      if (this.#connection === dialing) this.#connection = undefined
    })
    return dialing
  }

  /** Tries every endpoint once, beginning with the one that served last. */
  async #dial(attempts: number): Promise<Connection> {
    let step = 'Error while dialing'
    const endpoint = this.#endpoints[this.#endpoint]!
    const { security = this.#options.security } = endpoint
    try {
      const connection = await this.#process.stack.dial(this.#target(), 'tcp', undefined, this.#process.name)
      connection.owner = this.#process.scope
      if (security === undefined) return connection
      step = 'authentication handshake failed'
      if (security === 'plain') transmit(connection, 'preface', { type: 'preface' })
      else await clientHandshake(connection, security)
      this.#prefaceError = 'EOF'
      this.#prefaceAlert = undefined
      return connection
    } catch (error) {
      this.#report(error as Error)
      this.#options.onConnectionError?.(
        endpoint,
        `connection error: desc = "transport: ${step}: ${(error as Error).message}"`,
      )
      this.#endpoint = (this.#endpoint + 1) % this.#endpoints.length
      if (attempts <= 1) throw new Error(`${step}: ${(error as Error).message}`)
      return this.#dial(attempts - 1)
    }
  }

  #target(): Endpoint {
    const { address, port } = this.#endpoints[this.#endpoint]!
    return (this.#dialed = { address: this.#options.resolve?.(address) ?? address, port })
  }

  #receive(frame: Frame | TlsAlert): void {
    this.#lastReceivedAt = this.#process.clock.now()
    if (frame.type === 'tls-alert') {
      this.#prefaceAlert = new RemoteAlert(frame.alert)
      this.#prefaceError = this.#prefaceAlert.message
      return
    }
    if (this.#prefaceError) this.#options.onConnected?.()
    this.#prefaceError = undefined
    if (frame.type === 'answer') {
      const call = this.#calls.get(frame.id)
      if (!call) return
      // Handle the response with the caller's trace cause.
      this.#process.kernel.trace.current = call.cause
      this.#report({})
      call.settle(frame.outcome)
    } else if (frame.type === 'watched') this.#watches.get(frame.id)?.onResponse(frame.response)
    else if (frame.type === 'watch-end') this.#endWatch(frame.id, frame.end)
  }

  #report(outcome: Error | Record<string, never>): void {
    this.#process.stack.network.onCall?.(this.#process, this.#dialed, '', outcome)
  }

  #endWatch(id: number, end: WatchEnd): void {
    const watch = this.#watches.get(id)
    this.#watches.delete(id)
    watch?.onEnd(end)
  }

  #lost(dialing: Promise<Connection>, reason: CloseReason): void {
    if (this.#connection !== dialing) return
    this.#connection = this.#open = undefined
    if (this.#prefaceError) {
      const cause = causeOf(this.#prefaceAlert) ?? { reason: 'tls-required' }
      this.#report(because(new Error(`error reading server preface: ${this.#prefaceError}`), cause))
    }
    this.#endpoint = (this.#endpoint + 1) % this.#endpoints.length
    const error = new EtcdError(
      'unavailable',
      this.#prefaceError !== undefined
        ? `connection error: desc = "error reading server preface: ${this.#prefaceError}"`
        : reason === 'timeout'
          ? 'keepalive ping failed to receive ACK within timeout'
          : 'error reading from server: EOF',
    )
    if (this.#prefaceError) this.#options.onConnectionError?.(this.#dialed, error.message)
    for (const call of [...this.#calls.values()]) this.#failAsync(call, error)
    for (const id of [...this.#watches.keys()]) this.#endWatch(id, { reason: 'lost', error })
  }

  /** One timer serves all calls, because the oldest times out first. */
  #armSweep(): void {
    if (this.#sweep) return
    const [oldest] = this.#calls.values()
    if (!oldest) return
    const { clock } = this.#process
    this.#sweep = clock.afterUncaused(oldest.deadline - clock.now(), () => {
      this.#sweep = undefined
      for (const call of [...this.#calls.values()]) {
        if (call.deadline > clock.now()) break
        this.#failAsync(call, new EtcdError('unavailable', 'context deadline exceeded'))
      }
      clock.after(0, () => this.#armSweep())
    })
  }

  /** Fails a call in a separate kernel event with its own trace cause, because several may fail together. */
  #failAsync(call: PendingCall, error: EtcdError): void {
    this.#process.kernel.trace.current = call.cause
    this.#process.clock.after(0, () => call.settle({ error }))
  }

  #armKeepalive(dialing: Promise<Connection>, connection: Connection): void {
    const { clock } = this.#process
    const check = (): void => {
      if (connection.closed || this.#connection !== dialing) return
      const silentMs = clock.now() - this.#lastReceivedAt
      if (silentMs < pingAfterMs || this.#watches.size === 0) {
        clock.afterUncaused(silentMs < pingAfterMs ? pingAfterMs - silentMs : pingAfterMs, check)
        return
      }
      const pingedAt = clock.now()
      connection.send({ kind: 'heartbeat', label: 'ping', bytes: 0, body: { type: 'ping' } satisfies Frame })
      clock.afterUncaused(pongWithinMs, () => {
        if (this.#lastReceivedAt >= pingedAt || this.#connection !== dialing) return check()
        this.#lost(dialing, 'timeout')
        connection.close('reset')
      })
    }
    clock.afterUncaused(pingAfterMs, check)
  }
}

function transmit(connection: Connection, label: string, body: Frame): void {
  connection.send({ kind: 'storage', label, bytes: 0, body })
}
