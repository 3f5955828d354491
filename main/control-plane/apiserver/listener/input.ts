/** The inputs that the HTTPS listener feeds into the simulation, as plain JSON that can be replayed. */
import { decodeBase64, encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import type { HttpHandler, HttpRequest, HttpResponse, ServerExchange } from '../../../kernel/http.ts'
import type { PresentedCertificate } from '../authn/authenticator.ts'

/** A request. `id` is a sequence number within one listener. */
export interface EdgeRequest {
  readonly type: 'request'
  readonly id: number
  readonly method: string
  readonly path: string
  readonly headers: Readonly<Record<string, string>>
  readonly certificate?: PresentedCertificate
  readonly source: { readonly address: string; readonly port: number }
  /** Base64-encoded. */
  readonly body?: string
  /** Set if the body exceeded the size limit and was dropped. It had at least this many bytes. */
  readonly oversizeBytes?: number
}

/** A frame that a client sent on an open stream. Bytes are encoded as `{ "$bytes": base64 }`. */
export interface EdgeData {
  readonly type: 'data'
  readonly id: number
  readonly data: unknown
}

/** The client disconnected. */
export interface EdgeCancel {
  readonly type: 'cancel'
  readonly id: number
}

/** The client has read the whole response, or has disconnected. */
export interface EdgeTaken {
  readonly type: 'taken'
  readonly id: number
}

export type EdgeInput = EdgeRequest | EdgeData | EdgeCancel | EdgeTaken

/** Feeds an input into the simulation: records the label and data, then calls `run`. */
export type Enter = (label: string, data: unknown, run: () => void) => void

/** The label of every input from the listener. */
export const edgeLabel = 'apiserver'

/** Builds the server's view of the request. `bytes` is the decoded body, if the caller already has it. */
export function requestOf(input: EdgeRequest, bytes?: Uint8Array): HttpRequest {
  const { method, path, headers, certificate } = input
  const body =
    input.oversizeBytes !== undefined
      ? new Uint8Array(input.oversizeBytes)
      : (bytes ?? (input.body !== undefined ? decodeBase64(input.body) : undefined))
  return { method, path, headers, ...(body ? { body } : {}), ...(certificate ? { certificate } : {}) }
}

/**
 * Returns a function that replays one recorded input and discards the response. That function returns false for inputs
 * from other sources.
 */
export function replayEdge(handler: HttpHandler): ((data: unknown) => boolean) & { disconnect(): void } {
  const running = new Map<number, SilentExchange>()
  const disconnect = (): void => {
    for (const exchange of [...running.values()]) exchange.disconnect()
  }
  const apply = (data: unknown): boolean => {
    const input = data as Partial<EdgeInput> | null
    if (typeof input !== 'object' || input === null) return false
    if (input.type === 'request') {
      const exchange = new SilentExchange(input as EdgeRequest, () => running.delete(exchange.id))
      running.set(exchange.id, exchange)
      handler(exchange)
      return true
    }
    if (input.type !== 'data' && input.type !== 'cancel' && input.type !== 'taken') return false
    const exchange = running.get(input.id ?? 0)
    if (input.type === 'data') exchange?.receive(unpackBytes((input as EdgeData).data))
    else if (input.type === 'taken') exchange?.taken()
    else exchange?.cancelled()
    return true
  }
  return Object.assign(apply, { disconnect })
}

/** An exchange with no client, used during replay. */
class SilentExchange implements ServerExchange {
  readonly id: number
  readonly request: HttpRequest
  readonly source: ServerExchange['source']
  readonly byReference = false
  readonly backlogBytes = 0
  readonly #forget: () => void
  #onData: ((data: unknown) => void) | undefined
  #onCancel: (() => void) | undefined
  #onTaken: (() => void) | undefined
  readonly #early: unknown[] = []
  #done = false

  constructor(input: EdgeRequest, forget: () => void) {
    this.id = input.id
    this.request = requestOf(input)
    this.source = input.source
    this.#forget = forget
  }

  respond(_response: HttpResponse): void {
    this.#done = true
    // Keep the exchange if a handler is waiting for its `taken` input.
    if (!this.#onTaken) this.#forget()
  }

  whenTaken(handler: () => void): void {
    this.#onTaken = handler
  }

  taken(): void {
    this.#forget()
    this.#onTaken?.()
  }

  open(_response: HttpResponse): void {
    // Output is discarded during replay.
  }

  send(_data: unknown): void {
    // Output is discarded during replay.
  }

  end(): void {
    this.#finish()
  }

  onData(handler: (data: unknown) => void): void {
    this.#onData = handler
    for (const data of this.#early.splice(0)) handler(data)
  }

  onCancel(handler: () => void): void {
    this.#onCancel = handler
  }

  disconnect(): void {
    if (this.#done) this.taken()
    else this.cancelled()
  }

  receive(data: unknown): void {
    if (this.#done) return
    if (this.#onData) this.#onData(data)
    else this.#early.push(data)
  }

  abort(): void {
    this.#finish()
  }

  cancelled(): void {
    if (this.#done) return
    this.#finish()
    this.#onCancel?.()
  }

  #finish(): void {
    this.#done = true
    this.#forget()
  }
}

/** Encodes byte arrays so that they survive JSON serialization. */
export function packBytes(value: unknown): unknown {
  if (value instanceof Uint8Array) return { $bytes: encodeBase64(value) }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, packBytes(inner)]))
}

function unpackBytes(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  const { $bytes } = value as { $bytes?: string }
  if ($bytes !== undefined) return decodeBase64($bytes)
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, unpackBytes(inner)]))
}
