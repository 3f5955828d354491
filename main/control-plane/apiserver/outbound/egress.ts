/**
 * Egress from the simulation to real servers that the user configured, such as webhooks with a `url`. Responses enter
 * as recorded inputs, so a replay makes no calls.
 */
import type { Kernel } from '../../../kernel/kernel.ts'
import { RecordedCalls } from '../../../kernel/recorded-calls.ts'
import type { Enter } from '../listener/input.ts'

/** One request, with a JSON body or none. */
export interface OutboundCall {
  readonly url: string
  /** The addresses that the lab's gate has checked. The URL's host is then not resolved again. */
  readonly addresses?: readonly string[]
  /** Default POST. */
  readonly method?: string
  /** CA certificates in PEM. Defaults to the host's trust store. */
  readonly authorities?: string
  /** The name to verify in the server's certificate, if it differs from the URL's host. */
  readonly serverName?: string
  /** Skips verification of the server's certificate. */
  readonly insecure?: boolean
  /** The client certificate and key, in PEM. */
  readonly certificate?: { readonly chain: string; readonly key: string }
  readonly body: string
  /** A list is sent as a repeated header. */
  readonly headers: Readonly<Record<string, string | readonly string[]>>
  /** The timeout, in wall-clock ms. */
  readonly timeoutMs: number
}

/** A response with any status, or a transport error worded as in Go's net/http. */
export type OutboundResponse =
  | {
      readonly status: number
      readonly contentType: string
      readonly retryAfter?: string
      readonly cacheControl?: string
      readonly body: string
    }
  | { readonly problem: string }

/** Performs a real network call. Never rejects. */
export type OutboundTransport = (call: OutboundCall) => Promise<OutboundResponse>

/** The API server's interface for calls that leave the simulation. */
export interface Egress {
  call(call: OutboundCall): Promise<OutboundResponse>
}

/** The kernel input label for outbound responses. */
export const outboundLabel = 'outbound'

/** A recorded response. `id` is the call's sequence number in the run. */
export interface OutboundInput {
  readonly id: number
  readonly answer: OutboundResponse
}

/** Performs and records the outbound calls of one run. */
export class RecordingEgress implements Egress {
  readonly #kernel: Kernel
  readonly #enter: Enter
  readonly #calls: RecordedCalls<OutboundResponse>
  readonly #perform: OutboundTransport | undefined
  readonly #isMaxSpeed: () => boolean
  /** The calls that await a recorded response during a replay. */
  #awaitingResponse: Map<number, OutboundCall> | undefined

  /**
   * Without `perform`, outbound calls are disabled. While `isMaxSpeed` returns true (maximum speed), virtual time is
   * held during a call, because its deadline would otherwise pass immediately.
   */
  constructor(
    kernel: Kernel,
    enter: Enter,
    perform: OutboundTransport | undefined,
    isMaxSpeed: () => boolean = () => false,
  ) {
    this.#kernel = kernel
    this.#calls = new RecordedCalls(kernel)
    this.#enter = enter
    this.#perform = perform
    this.#isMaxSpeed = isMaxSpeed
  }

  call(call: OutboundCall): Promise<OutboundResponse> {
    if (!this.#perform && !this.#awaitingResponse)
      return Promise.resolve({ problem: 'calls outside the simulation are disabled' })
    const { id, answer: response } = this.#calls.open()
    if (this.#awaitingResponse) this.#awaitingResponse.set(id, call)
    else this.#start(id, call)
    return response
  }

  /** Starts a replay, in which responses come from the recording and no calls are made. */
  useRecorded(): void {
    this.#awaitingResponse = new Map()
  }

  /** Ends a replay. Calls that were in flight are sent again. */
  useLive(): void {
    for (const [id, call] of this.#awaitingResponse ?? []) this.#start(id, call)
    this.#awaitingResponse = undefined
  }

  /** Delivers a recorded response. */
  replay(data: unknown): void {
    const { id, answer: response } = data as OutboundInput
    this.#awaitingResponse?.delete(id)
    this.#calls.answer(id, response)
  }

  #start(id: number, call: OutboundCall): void {
    const entered = this.#perform?.(call).then((response) =>
      this.#enter(outboundLabel, { id, answer: response } satisfies OutboundInput, () =>
        this.#calls.answer(id, response),
      ),
    )
    if (entered && this.#isMaxSpeed()) this.#kernel.hold(entered)
  }
}
