/** Notes in a request's record how it went, where the status code does not tell. Nothing here decides behaviour. */

import type { PortForwardFrame, StreamFrame } from '../../../api/contracts/kubelet-streams.ts'
import type { HttpResponse } from '../../../kernel/http.ts'
import { shortText } from '../../../kernel/short-text.ts'
import type { Span } from '../../../kernel/trace.ts'
import type { ApiRequest } from '../handlers/request.ts'
import { withoutQuotedObject } from '../../../api/machinery/masking/text-mask.ts'

const errorMax = 2_000
const eventsKept = 5

/** A span event: a stream of the user's has news. It names its span, since a stream can outlast the trace. */
export interface RequestProgress {
  readonly name: 'request-progress'
  readonly span: Span
  readonly time: number
}

export function noteProgress({ context: { record, process }, span }: ApiRequest): void {
  if (!record?.client?.byUser) return
  const progress: RequestProgress = { name: 'request-progress', span, time: process.clock.now() }
  process.kernel.trace.emit(span.id, progress)
}

export function noteRelay({ context: { record } }: ApiRequest, target: string, node?: string): void {
  if (!record) return
  record.relay = shortText(target, 300)
  record.relayNode = node
}

/** The first error is the one that the client reports. */
export function noteError(request: ApiRequest, error: unknown): void {
  const { record } = request.context
  if (!record || record.error || request.isOver()) return
  const message = error instanceof Error ? error.message : String(error)
  record.error = shortText(record.attributes?.resource === 'secrets' ? withoutQuotedObject(message) : message, errorMax)
}

/** For an error response that no handler threw, such as a proxied backend's. */
export function noteResponse(request: ApiRequest, { status, body }: HttpResponse): void {
  if (status < 400 || request.context.record?.error) return
  const text = body instanceof Uint8Array ? new TextDecoder().decode(body.subarray(0, errorMax)) : messageOf(body)
  const message = text.trim()
  // An HTML error page says no more than its status does.
  noteError(request, message === '' || message.startsWith('<') ? `HTTP ${status}` : message)
}

function messageOf(body: unknown): string {
  const { message } = (body ?? {}) as { message?: unknown }
  return typeof message === 'string' ? message : ''
}

/** An exec, attach or port forward reports its result on its error channel, long after the status 101. */
export function noteFrame(request: ApiRequest, data: unknown): void {
  const frame = data as StreamFrame | PortForwardFrame | undefined
  const { record } = request.context
  if (frame?.channel !== 'error' || !record) return
  if (!('status' in frame)) noteError(request, frame.message)
  else if (frame.status.status === 'Success') record.exitCode = 0
  else if (frame.status.reason === 'NonZeroExitCode')
    record.exitCode = Number(frame.status.details?.causes?.[0]?.message)
  else noteError(request, frame.status.message ?? 'the session failed')
  noteProgress(request)
}

export function noteEvents<E>(request: ApiRequest, events: readonly E[], labelOf: (event: E) => string): void {
  const { record } = request.context
  if (!record?.client?.byUser) return
  const { count = 0, last = [] } = record.events ?? {}
  const labels = events.slice(-eventsKept).map(labelOf)
  record.events = { count: count + events.length, last: [...last, ...labels].slice(-eventsKept) }
  noteProgress(request)
}
