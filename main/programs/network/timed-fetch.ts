import { joinBytes } from '../../kernel/bytes.ts'
import type { HttpResponse } from '../../kernel/http.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { fetchWeb, type WebAddress, type WebOptions, type WebRequest, type WebResult } from './http-client.ts'

export interface Deadlines {
  /** For the whole request. */
  readonly totalMs?: number
  /** For the lookup, and the TCP and TLS handshakes. */
  readonly connectMs?: number
  /** For each step, and each pause in the response. */
  readonly idleMs?: number
  /** The lookup has no idle timeout. */
  readonly afterLookup?: boolean
}

export interface TimedOptions extends Omit<WebOptions, 'scope' | 'onDialed' | 'onResponse' | 'onData' | 'onDownload'> {
  /** Asked when a body arrives in parts: whether to copy it to standard output as it does. */
  readonly relays?: (response: HttpResponse) => boolean
}

/** The milliseconds from the start of a request to the end of each step that it completed. */
export type StepTimes = Partial<Record<'resolved' | 'dialed' | 'connected' | 'responded', number>>

export interface TimedResult {
  readonly outcome: WebResult
  /** Whether one of the deadlines ended the request. */
  readonly expired: boolean
  /** Empty for a download from the internet. */
  readonly times: StepTimes
  /** How many bytes of the body are already on standard output. */
  readonly relayedBytes: number
}

/** `fetchWeb` with deadlines. Waiting for the user's consent does not count. */
export async function fetchWithin(
  context: ProcessContext,
  address: WebAddress,
  request: WebRequest,
  options: TimedOptions,
  { totalMs, connectMs, idleMs, afterLookup }: Deadlines,
): Promise<TimedResult> {
  const { clock } = context
  const scope = context.scope.child()
  const startedAt = clock.now()
  const times: StepTimes = {}
  const parts: Uint8Array[] = []
  let endpoint: Endpoint | undefined
  let response: HttpResponse | undefined
  let expire = (): void => {}
  const expiry = new Promise<undefined>((resolve) => (expire = () => resolve(undefined)))
  const timer = (ms?: number): { cancel(): void } | undefined => (ms ? clock.after(ms, expire) : undefined)
  const timers = { total: timer(totalMs), connect: timer(connectMs), idle: afterLookup ? undefined : timer(idleMs) }
  const stopTimers = (): void => Object.values(timers).forEach((each) => each?.cancel())
  const progress = (step?: keyof StepTimes): void => {
    if (scope.closed) return
    if (step) times[step] = clock.now() - startedAt
    timers.idle?.cancel()
    timers.idle = timer(idleMs)
  }
  let relays: boolean | undefined
  let relayedParts = 0
  let relayedBytes = 0
  let written = Promise.resolve()
  const relay = (): void => {
    for (const part of parts.slice(relayedParts)) {
      relayedBytes += part.length
      written = written.then(() => context.stdout.write(part))
    }
    relayedParts = parts.length
    // A failed write ends the request, and is thrown below.
    written.catch(expire)
  }
  const fetching = fetchWeb(context, address, request, {
    ...options,
    scope,
    onDownload: stopTimers,
    onResolved: (found) => {
      endpoint = found
      progress('resolved')
      options.onResolved?.(found)
    },
    onDialed: () => progress('dialed'),
    onConnect: () => {
      timers.connect?.cancel()
      progress('connected')
      if (!scope.closed) options.onConnect?.()
    },
    onResponse: (head, body) => {
      response = head
      parts.push(body)
      progress('responded')
    },
    onData: (bytes) => {
      parts.push(bytes)
      progress()
      const isObject = response!.body !== undefined && !(response!.body instanceof Uint8Array)
      relays ??= !isObject && options.relays?.(response!) === true
      if (relays) relay()
    },
  })
  const finished = await Promise.race([fetching, expiry]).finally(() => {
    stopTimers()
    scope.close()
  })
  const outcome = finished ?? timedOut(address, endpoint, response, joinBytes(parts))
  await written
  return { outcome, expired: !finished, times, relayedBytes }
}

function timedOut(
  { host }: WebAddress,
  endpoint: Endpoint | undefined,
  response: HttpResponse | undefined,
  body: Uint8Array,
): WebResult {
  if (!endpoint) return { ok: false, failure: { kind: 'unresolved', host, again: true } }
  const partial = response && ({ ok: true, response, body, address: endpoint } as const)
  return { ok: false, failure: { kind: 'timeout', host, ...endpoint }, partial }
}
