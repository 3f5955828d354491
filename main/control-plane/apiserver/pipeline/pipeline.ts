import { quote } from '../../../api/machinery/go-text.ts'
import {
  badRequest,
  failure,
  genericServerResponse,
  StatusError,
  timeout,
} from '../../../api/machinery/status-error.ts'
import { parseDuration, durationError } from '../../../api/machinery/time.ts'
import type { HttpHandler } from '../../../kernel/http.ts'
import type { Process } from '../../../kernel/machine.ts'
import { shortText } from '../../../kernel/short-text.ts'
import type { Auditor } from '../audit/auditor.ts'
import type { Authenticated, AuthenticationNotes, Authenticator } from '../authn/authenticator.ts'
import { impersonatedUserOf } from '../authn/impersonation.ts'
import type { User } from '../authn/user.ts'
import type { Attributes, Authorizer, AuthorizationResult, Refusal } from '../authz/attributes.ts'
import { entities, forbiddenError } from '../authz/forbidden.ts'
import { Impersonation } from '../authz/impersonation.ts'
import type { Impersonated } from '../authz/impersonation.ts'
import { selectorsOf } from '../authz/selectors.ts'
import { Deadlines } from './deadlines.ts'
import type { Gate, Waiter } from '../flowcontrol/gate.ts'
import type { ApiHandler, ApiRequest } from '../handlers/request.ts'
import { openRequest, shownMax } from './open-request.ts'
import type { Warnings } from './request-context.ts'
import type { RequestInfo } from '../../../api/machinery/request-info/request-info.ts'
import type { RequestLog } from './request-log.ts'
import { runningRelease } from '../../../api/machinery/kubernetes-version.ts'
import type { HostAccess } from '../authn/host-access.ts'

export interface PipelineParts {
  readonly process: Process
  readonly authenticator: Authenticator
  /** Authenticates external requests. Absent in a server that gets none. */
  readonly hostAccess?: HostAccess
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
    const { request, state, context, entry, record, warnings, userAgent, fail } = openRequest(
      parts,
      deadlines,
      exchange,
    )
    const { info, span } = request
    let refusal: string | undefined
    /** Restores the request's trace span in an asynchronous continuation. */
    const later =
      <T>(next: (value: T) => void) =>
      (value: T): void => {
        process.kernel.trace.current = span.id
        next(value)
      }
    const proceed = (): void => {
      if (state.done) return
      try {
        const attributes = attributesOf(state.user, info)
        state.isAuthorizing = true
        const authorizationResult = parts.authorizer.authorize(attributes)
        if (authorizationResult instanceof Promise)
          authorizationResult.then(later((found) => enter(attributes, found))).catch(fail)
        else enter(attributes, authorizationResult)
      } catch (error) {
        fail(error)
      }
    }
    const enter = (attributes: Attributes, decided: AuthorizationResult): void => {
      if (state.done) return
      const authorizationResult: AuthorizationResult =
        refusal !== undefined && decided.decision === 'allow' ? { decision: 'deny', reason: refusal } : decided
      try {
        state.reason = authorizationResult.reason
        record.attributes = attributes
        record.authorizationResult = authorizationResult
        parts.log.authorized(authorizationResult)
        state.audit?.authorized(authorizationResult)
        if (authorizationResult.decision !== 'allow') {
          record.refusal = parts.refusalOf?.(attributes)
          if (authorizationResult.error !== undefined)
            return respondAuthorizationError(request, authorizationResult.error)
          throw forbiddenError(attributes, authorizationResult.reason)
        }
        state.isAuthorizing = false
        // OPTIONS maps to no verb, and is allowed only on proxy subresources.
        if (
          info.isResource &&
          info.verb === '' &&
          !(exchange.request.method === 'OPTIONS' && info.subresource === 'proxy')
        )
          throw methodNotAllowed()
        const running = parts.route(request)
        if (!running) return
        running.catch(fail)
        if (!state.done && !state.opened && !isLongRunning(info)) {
          deadlines.add(entry.id, timeoutMsOf(info), () =>
            fail(timeout('request did not complete within requested timeout - context deadline exceeded', 0)),
          )
        }
      } catch (error) {
        fail(error)
      }
    }
    const notes = new Notes(warnings)
    const admit = (found: Authenticated): void => {
      if (state.done) return
      if ('problem' in found) {
        process.journal.error('Unable to authenticate the request', { err: found.problem })
        parts.log.authenticated(undefined)
        record.authenticationError = shortText(found.problem, shownMax)
        state.audit = context.audit = auditor?.failedAuthentication(exchange, info, entry.auditId)
        throw new StatusError(failure(401, 'Unauthorized', found.message ?? 'Unauthorized'))
      }
      refusal = found.refusal
      state.user = context.user = record.user = found.user
      parts.log.authenticated(state.user.name)
      state.audit = context.audit = auditor?.begin(exchange, info, state.user, entry.auditId, userAgent)
      if (state.audit && notes.annotations)
        for (const [key, value] of notes.annotations) state.audit.annotate(key, value)
      if (parts.isDraining?.() && !isHealthCheck(info.path)) return respondGoAway(request)
      checkTimeout(info)
      state.isAuthorizing = true
      const wanted = impersonatedUserOf(exchange.request.headers)
      if (!wanted) return queue()
      const impersonated = impersonation.authorize(wanted, attributesOf(state.user, info))
      if (impersonated instanceof Promise) impersonated.then(later(actAs)).catch(fail)
      else actAs(impersonated)
    }
    const actAs = (impersonated: Impersonated): void => {
      if (state.done) return
      state.user = context.user = record.impersonated = impersonated.user
      record.inputBytes += JSON.stringify(state.user).length
      state.audit?.impersonates(state.user, impersonated.constraint)
      queue()
    }
    const queue = (): void => {
      state.isAuthorizing = false
      // Long-running requests skip flow control, except for the initialization of a watch.
      if (isLongRunning(info) && info.verb !== 'watch') return proceed()
      state.pass = gate.enter({ user: state.user, info }, (): Waiter => ({
        run: proceed,
        reject: (seconds) => respondTooMany(request, seconds),
      }))
      record.flow = {
        level: state.pass.level?.name,
        schema: state.pass.schema?.name,
        queued: state.pass.outcome === 'waits',
      }
      if (state.pass.outcome === 'refused') respondTooMany(request, state.pass.retryAfterSeconds ?? 1)
      else if (state.pass.outcome === 'runs') proceed()
    }
    try {
      const found = ((exchange.isExternal && parts.hostAccess) || parts.authenticator).authenticate(
        exchange.request,
        notes,
      )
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
