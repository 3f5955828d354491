import { labTimeHeader } from '../../../api/machinery/lab-time.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import {
  badRequest,
  failure,
  genericServerResponse,
  StatusError,
  timeout,
} from '../../../api/machinery/status-error.ts'
import { formatTime, parseDuration, durationError } from '../../../api/machinery/time.ts'
import type { HttpHandler, HttpResponse, ServerExchange } from '../../../kernel/http.ts'
import type { Process } from '../../../kernel/machine.ts'
import { copyText, shortText } from '../../../kernel/short-text.ts'
import type { AuditRecord, Auditor } from '../audit/auditor.ts'
import type { Authenticated, AuthenticationNotes, Authenticator } from '../authn/authenticator.ts'
import { impersonatedUserOf } from '../authn/impersonation.ts'
import { anonymous } from '../authn/user.ts'
import type { User } from '../authn/user.ts'
import type { Attributes, Authorizer, AuthorizationResult, Refusal } from '../authz/attributes.ts'
import { entities, forbiddenError } from '../authz/forbidden.ts'
import { Impersonation } from '../authz/impersonation.ts'
import type { Impersonated } from '../authz/impersonation.ts'
import { selectorsOf } from '../authz/selectors.ts'
import { Deadlines } from './deadlines.ts'
import type { Gate, Pass, Waiter } from '../flowcontrol/gate.ts'
import { respondError } from '../handlers/response.ts'
import type { ApiHandler, ApiRequest } from '../handlers/request.ts'
import type { OutputForm } from '../negotiation/output.ts'
import { negotiateOutput } from '../negotiation/output.ts'
import { Warnings } from './request-context.ts'
import { requestInfoOf } from '../request-info/request-info.ts'
import type { RequestInfo } from '../request-info/request-info.ts'
import type { RequestLog } from './request-log.ts'
import { RequestRecord } from './request-record.ts'
import { runningRelease } from '../../../api/machinery/kubernetes-version.ts'

export interface PipelineParts {
  readonly process: Process
  readonly authenticator: Authenticator
  readonly authorizer: Authorizer
  readonly refusalOf?: (attributes: Attributes) => Refusal
  readonly log: RequestLog
  /** Limits concurrent requests. */
  readonly gate: Gate
  /** Absent if auditing is disabled, which is kubeadm's default. */
  readonly auditor?: Auditor | undefined
  /** Whether the server is shutting down and should reject new requests. */
  readonly isDraining?: () => boolean
  /** The handler for requests that pass the filters. */
  readonly route: ApiHandler
}

/**
 * The handler chain: authentication, flow control, authorization, then the handler. Any thrown error becomes a Status.
 */
export function pipeline(parts: PipelineParts): HttpHandler {
  const deadlines = new Deadlines(parts.process)
  const impersonation = new Impersonation(parts.authorizer, runningRelease(parts.process))
  const { gate, auditor, process } = parts
  return (exchange) => {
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
    const entry = parts.log.begin(info, exchange, userAgent, span.id)
    const record = new RequestRecord()
    record.client = entry
    record.dryRun = entry.dryRun
    record.inputBytes = path.length
    process.kernel.trace.emit(span.id, record)
    let user: User = anonymous
    let reason = ''
    let pass: Pass | undefined
    let audit: AuditRecord | undefined
    const warnings = new Warnings()
    const finish = (code: number, keepsSeat = false): void => {
      deadlines.remove(entry.id)
      if (pass && !keepsSeat) gate.leave(pass)
      if (code >= 400) entry.rejectedBy = record.admission.find(({ rejected }) => rejected)?.type
      parts.log.end(entry, user.name, code)
      audit?.complete(code)
      process.endSpan(
        span,
        reason === '' ? { code, user: user.name } : { code, user: user.name, authorization: reason },
      )
    }
    let opened: HttpResponse | undefined
    let done = false
    let isAuthorizing = false
    const headed = (response: HttpResponse): HttpResponse => ({
      ...response,
      headers: {
        'audit-id': entry.auditId,
        ...(exchange.byReference ? undefined : { [labTimeHeader]: String(Math.floor(process.clock.now())) }),
        ...pass?.headers,
        ...response.headers,
      },
    })
    const context = {
      user,
      audit,
      record,
      userAgent,
      verb: info.verb,
      warnings,
      process,
      timestamp: formatTime(process.clock.now()),
      annotate: (key: string, value: string) => audit?.annotate(key, value),
      isOver: () => done,
    }
    const request: ApiRequest = {
      exchange,
      info,
      span,
      context,
      respond(response) {
        if (done) return
        done = true
        const seat = pass
        // A large response keeps its seat until the client has read it, which bounds how many are in memory.
        const keepsSeat =
          seat !== undefined &&
          response.body instanceof Uint8Array &&
          response.body.length > largeBytes &&
          exchange.whenTaken !== undefined
        if (keepsSeat) exchange.whenTaken!(() => gate.leave(seat))
        finish(response.status, keepsSeat)
        exchange.respond(headed(response))
      },
      open(response) {
        opened = response
        deadlines.remove(entry.id)
        // A watch occupies a seat only until it has started.
        if (pass) gate.leave(pass)
        parts.log.opened(entry, user.name, response.status)
        audit?.responseStarted(response.status)
        exchange.open(headed(response))
      },
      end() {
        if (done) return
        done = true
        finish(opened?.status ?? 200)
        exchange.end()
      },
      isOver: () => done,
    }
    const fail = (error: unknown): void => {
      if (opened) {
        process.journal.error('Unhandled error in a running response', { path: shownPath, err: error })
        request.end()
        return
      }
      if (!(error instanceof StatusError)) {
        process.journal.error("apiserver panic'd", {
          path: shownPath,
          err: error instanceof Error ? (error.stack ?? error.message) : error,
        })
        audit?.panicked(error instanceof Error ? error.message : String(error))
      }
      if (!done) record.error = shortText(error instanceof Error ? error.message : String(error), 2_000)
      respondError(request, error, errorForm(exchange, info), isAuthorizing ? noSniffHeaders : undefined)
    }
    /** Restores the request's trace span in an asynchronous continuation. */
    const later =
      <T>(next: (value: T) => void) =>
      (value: T): void => {
        process.kernel.trace.current = span.id
        next(value)
      }
    const proceed = (): void => {
      if (done) return
      try {
        const attributes = attributesOf(user, info)
        isAuthorizing = true
        const authorizationResult = parts.authorizer.authorize(attributes)
        if (authorizationResult instanceof Promise)
          authorizationResult.then(later((found) => enter(attributes, found))).catch(fail)
        else enter(attributes, authorizationResult)
      } catch (error) {
        fail(error)
      }
    }
    const enter = (attributes: Attributes, authorizationResult: AuthorizationResult): void => {
      if (done) return
      try {
        reason = authorizationResult.reason
        record.attributes = attributes
        record.authorizationResult = authorizationResult
        parts.log.authorized(authorizationResult)
        audit?.authorized(authorizationResult)
        if (authorizationResult.decision !== 'allow') {
          record.refusal = parts.refusalOf?.(attributes)
          if (authorizationResult.error !== undefined)
            return respondAuthorizationError(request, authorizationResult.error)
          throw forbiddenError(attributes, authorizationResult.reason)
        }
        isAuthorizing = false
        // OPTIONS maps to no verb, and is allowed only on proxy subresources.
        if (info.isResource && info.verb === '' && !(method === 'OPTIONS' && info.subresource === 'proxy'))
          throw methodNotAllowed()
        const running = parts.route(request)
        if (!running) return
        running.catch(fail)
        if (!done && !opened && !isLongRunning(info)) {
          deadlines.add(entry.id, timeoutMsOf(info), () =>
            fail(timeout('request did not complete within requested timeout - context deadline exceeded', 0)),
          )
        }
      } catch (error) {
        fail(error)
      }
    }
    exchange.onCancel(() => {
      if (done) return
      done = true
      finish(0)
    })
    const notes = new Notes(warnings)
    const admit = (found: Authenticated): void => {
      if (done) return
      if ('problem' in found) {
        process.journal.error('Unable to authenticate the request', { err: found.problem })
        parts.log.authenticated(undefined)
        record.authenticationError = shortText(found.problem, shownMax)
        audit = context.audit = auditor?.failedAuthentication(exchange, info, entry.auditId)
        throw new StatusError(failure(401, 'Unauthorized', 'Unauthorized'))
      }
      user = context.user = record.user = found.user
      parts.log.authenticated(user.name)
      audit = context.audit = auditor?.begin(exchange, info, user, entry.auditId, userAgent)
      if (audit && notes.annotations) for (const [key, value] of notes.annotations) audit.annotate(key, value)
      if (parts.isDraining?.() && !isHealthCheck(info.path)) return respondGoAway(request)
      checkTimeout(info)
      isAuthorizing = true
      const wanted = impersonatedUserOf(exchange.request.headers)
      if (!wanted) return queue()
      const impersonated = impersonation.authorize(wanted, attributesOf(user, info))
      if (impersonated instanceof Promise) impersonated.then(later(actAs)).catch(fail)
      else actAs(impersonated)
    }
    const actAs = (impersonated: Impersonated): void => {
      if (done) return
      user = context.user = record.impersonated = impersonated.user
      record.inputBytes += JSON.stringify(user).length
      audit?.impersonates(user, impersonated.constraint)
      queue()
    }
    const queue = (): void => {
      isAuthorizing = false
      // Long-running requests skip flow control, except for the initialization of a watch.
      if (isLongRunning(info) && info.verb !== 'watch') return proceed()
      pass = gate.enter({ user, info }, (): Waiter => ({
        run: proceed,
        reject: (seconds) => respondTooMany(request, seconds),
      }))
      record.flow = { level: pass.level?.name, schema: pass.schema?.name, queued: pass.outcome === 'waits' }
      if (pass.outcome === 'refused') respondTooMany(request, pass.retryAfterSeconds ?? 1)
      else if (pass.outcome === 'runs') proceed()
    }
    try {
      const found = parts.authenticator.authenticate(exchange.request, notes)
      if (!(found instanceof Promise)) return admit(found)
      found.then(later(admit)).catch(fail)
    } catch (error) {
      fail(error)
    }
  }
}

/** Collects the warnings and audit annotations that authentication produces. */
class Notes implements AuthenticationNotes {
  annotations: [string, string][] | undefined
  readonly #warnings: Warnings

  constructor(warnings: Warnings) {
    this.#warnings = warnings
  }

  readonly warn = (text: string): void => this.#warnings.add(text)

  readonly annotate = (key: string, value: string): void => void (this.annotations ??= []).push([key, value])
}

/** The extra header on authorization and impersonation failures. */
const noSniffHeaders = { 'x-content-type-options': 'nosniff' }
const shownMax = 500
/** Responses up to this size fit in the socket buffers. */
const largeBytes = 256 * 1024

/** Whether the path is a health check. Those are also served during startup and shutdown. */
export function isHealthCheck(path: string): boolean {
  return path.startsWith('/healthz') || path.startsWith('/livez') || path.startsWith('/readyz')
}

/** The request timeout (upstream's --request-timeout). */
const requestTimeoutMs = 60_000
/** Long-running subresources, which have no timeout. */
const longRunning = new Set(['attach', 'exec', 'log', 'portforward', 'proxy'])

function isLongRunning({ verb, subresource }: RequestInfo): boolean {
  return verb === 'watch' || verb === 'proxy' || longRunning.has(subresource)
}

/** Rejects a `timeout` parameter that is not a duration. */
function checkTimeout(info: RequestInfo): void {
  if (info.query.text === '' || isLongRunning(info)) return
  const requested = info.query.get('timeout')
  const problem = requested === '' ? undefined : durationError(requested)
  if (problem !== undefined) throw badRequest(`invalid timeout specified in the request URL - ${problem}`)
}

/** The request timeout, or the client's `timeout` parameter if that is shorter. */
function timeoutMsOf({ query }: RequestInfo): number {
  const requested = query.text === '' ? '' : query.get('timeout')
  const ms = requested === '' ? undefined : parseDuration(requested)
  return ms === undefined || ms <= 0 ? requestTimeoutMs : Math.min(ms, requestTimeoutMs)
}

const tooMany = new TextEncoder().encode('Too many requests, please try again later.\n')

/** Responds to a request that flow control rejected. */
function respondTooMany(request: ApiRequest, retryAfterSeconds: number): void {
  request.respond({
    status: 429,
    headers: {
      'content-type': 'text/plain; charset=utf-8',
      'x-content-type-options': 'nosniff',
      'retry-after': String(retryAfterSeconds),
    },
    body: tooMany,
  })
}

/** Responds with 500 when authorization fails with an error. */
function respondAuthorizationError(request: ApiRequest, error: string): void {
  const text = `Internal Server Error: ${quote(request.exchange.request.path)}: ${error}\n`.replace(
    /[&<>]/g,
    (character) => entities[character]!,
  )
  request.respond({
    status: 500,
    headers: { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' },
    body: new TextEncoder().encode(text),
  })
}

/** Responds with 503 to a request on an existing connection during shutdown, and closes the connection. */
function respondGoAway(request: ApiRequest): void {
  const { status } = new StatusError(failure(503, 'ServiceUnavailable', 'apiserver is shutting down'))
  const body = request.exchange.byReference ? status : new TextEncoder().encode(`${JSON.stringify(status)}\n`)
  request.respond({
    status: 503,
    headers: { 'content-type': 'application/json', 'retry-after': '1', connection: 'close' },
    body,
  })
}

const selectable = new Set(['list', 'watch', 'deletecollection'])

/** Builds the authorization attributes of a request. */
function attributesOf(user: User, info: RequestInfo): Attributes {
  const selectors = selectable.has(info.verb)
    ? selectorsOf(info.query.get('fieldSelector'), info.query.get('labelSelector'))
    : undefined
  return {
    user,
    verb: info.verb,
    isResource: info.isResource,
    group: info.group,
    version: info.version,
    resource: info.resource,
    subresource: info.subresource,
    namespace: info.namespace,
    name: info.name,
    path: info.path,
    ...selectors,
  }
}

/** The 405 error of upstream's router. */
export function methodNotAllowed(): StatusError {
  return genericServerResponse(405, '', { group: '', resource: '' }, '', '405: Method Not Allowed')
}

/** The 404 error for an unknown resource in a known group version. */
export function unknownResource(): StatusError {
  return genericServerResponse(404, '', { group: '', resource: '' }, '', '404: Page Not Found')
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
