import { stackText } from '../../../kernel/engine-errors.ts'
import { labTimeHeader } from '../../../api/machinery/lab-time.ts'
import { StatusError } from '../../../api/machinery/status-error.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import type { HttpResponse, ServerExchange } from '../../../kernel/http.ts'
import { EtcdError } from '../../etcd/client.ts'
import type { Process } from '../../../kernel/machine.ts'
import { copyText } from '../../../kernel/short-text.ts'
import type { AuditRecord } from '../audit/auditor.ts'
import { anonymous } from '../authn/user.ts'
import type { User } from '../authn/user.ts'
import type { Deadlines } from './deadlines.ts'
import type { Gate, Pass } from '../flowcontrol/gate.ts'
import { respondError } from '../handlers/response.ts'
import type { ApiRequest } from '../handlers/request.ts'
import type { OutputForm } from '../negotiation/output.ts'
import { negotiateOutput } from '../negotiation/output.ts'
import { Warnings } from './request-context.ts'
import { requestInfoOf } from '../../../api/machinery/request-info/request-info.ts'
import type { RequestInfo } from '../../../api/machinery/request-info/request-info.ts'
import { requestFailure } from './request-failure.ts'
import type { RequestLog } from './request-log.ts'
import { noteError, noteProgress, noteResponse } from './request-outcome.ts'
import { refusingGate, RequestRecord } from './request-record.ts'
import type { ClientRefusal } from './client-refusal.ts'

/** The extra header on authorization and impersonation failures. */
const noSniffHeaders = { 'x-content-type-options': 'nosniff' }
export const shownMax = 500
/** Responses up to this size fit in the socket buffers. */
const largeBytes = 256 * 1024

/** What the filters have found so far, and how far the response is. */
interface RequestState {
  user: User
  /** The authorizer's reason. */
  reason: string
  pass: Pass | undefined
  audit: AuditRecord | undefined
  /** The head of a streaming response, once it is sent. */
  opened: HttpResponse | undefined
  done: boolean
  isAuthorizing: boolean
}

export interface OpenRequest {
  readonly request: ApiRequest
  readonly state: RequestState
  /** The fields of the request's context that the filters set. */
  readonly context: Pick<RequestState, 'user' | 'audit'>
  readonly entry: ReturnType<RequestLog['begin']>
  readonly record: RequestRecord
  readonly warnings: Warnings
  readonly userAgent: string
  /** Responds with the error as a Status. */
  readonly fail: (error: unknown) => void
}

/** Starts a request's span and log entry. However the request ends, they are closed and its seat is released. */
export function openRequest(
  { process, log, gate }: { readonly process: Process; readonly log: RequestLog; readonly gate: Gate },
  deadlines: Deadlines,
  exchange: ServerExchange,
): OpenRequest {
  const { method, path } = exchange.request
  const info = requestInfoOf(method, path)
  // Truncate long values, so logging a request retains little memory.
  const isLong = path.length > shownMax
  const shownPath = isLong ? copyText(info.path.slice(0, shownMax)) : info.path
  const span = process.span(`${method} ${shownPath}`, {
    verb: info.verb,
    resource: isLong ? copyText(info.resource.slice(0, shownMax)) : info.resource,
  })
  const userAgent = exchange.request.headers['user-agent'] ?? ''
  const entry = log.begin(info, exchange, userAgent, span.id)
  const record = new RequestRecord()
  record.client = entry
  record.sender = exchange.sender
  record.session = exchange.request.headers['kubectl-session']?.slice(0, shownMax)
  record.dryRun = entry.dryRun
  record.inputBytes = path.length
  process.kernel.trace.emit(span.id, record)
  const state: RequestState = {
    user: anonymous,
    reason: '',
    pass: undefined,
    audit: undefined,
    opened: undefined,
    done: false,
    isAuthorizing: false,
  }
  const warnings = new Warnings()
  const finish = (code: number, keepsSeat = false): void => {
    deadlines.remove(entry.id)
    if (state.pass && !keepsSeat) gate.leave(state.pass)
    if (code >= 400) entry.refusedAt = refusingGate(record, code)
    log.end(entry, state.user.name, code)
    state.audit?.complete(code)
    process.endSpan(
      span,
      state.reason === ''
        ? { code, user: state.user.name }
        : { code, user: state.user.name, authorization: state.reason },
    )
  }
  const headed = (response: HttpResponse): HttpResponse => ({
    ...response,
    headers: {
      'audit-id': entry.auditId,
      ...(exchange.byReference ? undefined : { [labTimeHeader]: String(Math.floor(process.clock.now())) }),
      ...state.pass?.headers,
      ...response.headers,
    },
  })
  const context = {
    user: state.user,
    audit: state.audit,
    record,
    userAgent,
    verb: info.verb,
    warnings,
    process,
    timestamp: formatTime(process.clock.now()),
    annotate: (key: string, value: string) => state.audit?.annotate(key, value),
    isOver: () => state.done,
  }
  const request: ApiRequest = {
    exchange,
    info,
    span,
    context,
    respond(response) {
      if (state.done) return
      noteResponse(request, response)
      state.done = true
      const seat = state.pass
      // A large response keeps its seat until the client has read it, which bounds how many are in memory.
      const keepsSeat =
        seat !== undefined &&
        response.body instanceof Uint8Array &&
        response.body.length > largeBytes &&
        exchange.whenTaken !== undefined
      if (keepsSeat) exchange.whenTaken!(() => gate.leave(seat))
      log.responseSizes.add(entry, response.body)
      finish(response.status, keepsSeat)
      exchange.respond(headed(response))
    },
    open(response) {
      state.opened = response
      record.streamStatus = response.status
      noteResponse(request, response)
      noteProgress(request)
      deadlines.remove(entry.id)
      // A watch occupies a seat only until it has started.
      if (state.pass) gate.leave(state.pass)
      log.opened(entry, state.user.name, response.status)
      state.audit?.responseStarted(response.status)
      exchange.open(headed(response))
    },
    end() {
      if (state.done) return
      state.done = true
      finish(state.opened?.status ?? 200)
      exchange.end()
    },
    isOver: () => state.done,
  }
  const fail = (error: unknown): void => {
    noteError(request, error)
    if (state.opened) {
      process.journal.error('Unhandled error in a running response', { path: shownPath, err: error })
      request.end()
      return
    }
    if (!state.done && record.client?.byUser)
      record.failure = requestFailure(error, exchange.request.headers['content-type'] ?? '')
    if (error instanceof EtcdError) {
      process.journal.error('apiserver received an error that is not an metav1.Status', { err: error })
    } else if (!(error instanceof StatusError)) {
      process.journal.error("apiserver panic'd", {
        path: shownPath,
        err: error instanceof Error ? stackText(error) : error,
      })
      state.audit?.panicked(error instanceof Error ? error.message : String(error))
    }
    const { session = '' } = record
    if ((session || entry.byUser) && !state.done) {
      const refusal: ClientRefusal = { name: 'client-refusal', session, auditId: entry.auditId, info, record, error }
      process.kernel.trace.emit(0, refusal)
    }
    respondError(request, error, errorForm(exchange, info), state.isAuthorizing ? noSniffHeaders : undefined)
  }
  exchange.onCancel(() => {
    if (state.done) return
    state.done = true
    finish(0)
  })
  return { request, state, context, entry, record, warnings, userAgent, fail }
}

/** Errors use the requested encoding if it is supported, and JSON otherwise. */
function errorForm(exchange: ServerExchange, info: RequestInfo): OutputForm {
  try {
    const { transform, ...form } = negotiateOutput(exchange.request.headers, info.query, {
      byReference: exchange.byReference,
      transforms: ['Table', 'PartialObjectMetadata', 'PartialObjectMetadataList'],
    })
    // A Status cannot be transformed, so a client that requested a transform gets JSON.
    return transform && form.encoding !== 'reference' ? { ...form, encoding: 'json' } : form
  } catch {
    // If negotiation fails, the error is pretty-printed JSON.
    return { encoding: exchange.byReference ? 'reference' : 'json', pretty: true }
  }
}
