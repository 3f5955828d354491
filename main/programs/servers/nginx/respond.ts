import { bodyBytes } from '../../../kernel/http1.ts'
import { normalizedPath } from '../request-path.ts'
import { checkAccess, clientOf } from './access.ts'
import { inheritedAll, lastOf, setting } from './config.ts'
import { requireSimulated } from './coverage.ts'
import { errorPage } from './error-page.ts'
import { absoluteLocation, filtered } from './filters.ts'
import { logRequestError } from './logs.ts'
import { proxy } from './proxy.ts'
import { capture, type Outcome, type Reply, type Request } from './request.ts'
import { isRedirect, runScript } from './rewrite.ts'
import { pickLocation, type Location } from './site.ts'
import { serveFile, tryFiles } from './static-files.ts'
import { manual } from './support.ts'
import { sizeBytes } from './values.ts'
import { expand } from './variables.ts'

const uriChangesMax = 10

/** Takes a request through nginx's phases, and follows internal redirects and error pages. Throws NotSimulatedError. */
export async function respond(request: Request): Promise<Reply> {
  requireSimulated(request, 'server')
  const refusal = request.worker.tls.refusal(request.server, request.port, request.exchange)
  const uri = normalizedPath(request.uri)
  request.uri = uri ?? ''
  if (refusal !== undefined || uri === undefined) return errorPage(request, 400, refusal)
  /** What an error page keeps of the error. */
  let kept: { readonly status: number | undefined; readonly headers?: Reply['headers'] } | undefined
  let outcome = await enterServer(request)
  for (;;) {
    if ('go' in outcome) {
      outcome = await redirect(request, outcome.go)
    } else if ('error' in outcome) {
      const { error: status } = outcome
      const headers = { ...outcome.headers }
      if (headers.location) headers.location = absoluteLocation(request, headers.location)
      const page = inheritedAll(request.blocks, 'error_page').find(({ words }) => words.includes(String(status)))?.words
      if (!page || request.isErrorPage) {
        if (status === 444)
          request.worker.context.notSimulated("nginx's status 444", 'it is sent as a response', { manual })
        const own = errorPage(request, status)
        return filtered(request, { ...own, headers: { ...own.headers, ...headers } })
      }
      request.isErrorPage = true
      const target = expand(request, page.at(-1)!)
      const override = page.at(-2)!.startsWith('=') ? Number(page.at(-2)!.slice(1)) || undefined : status
      if (target.startsWith('/') && request.method !== 'HEAD') request.method = 'GET'
      if (/^[/@]/.test(target)) [kept, outcome] = [{ status: override, headers }, { go: target }]
      else outcome = { error: override && isRedirect(override) ? override : 302, headers: { location: target } }
    } else {
      const status = kept?.status ?? outcome.status
      const headers = { ...kept?.headers, ...outcome.headers }
      if (status !== 200) for (const name of kept ? ['last-modified', 'accept-ranges'] : []) delete headers[name]
      return filtered(request, { ...outcome, status, headers })
    }
  }
}

function redirect(request: Request, target: string): Outcome | Promise<Outcome> {
  const isNamed = target.startsWith('@')
  const question = target.includes('?') ? target.indexOf('?') : target.length
  if (++request.rewrites > uriChangesMax) {
    const step = isNamed ? 'redirect to named location' : 'internally redirecting to'
    logRequestError(request, `rewrite or internal redirection cycle while ${step} "${target.slice(0, question)}"`)
    return { error: 500 }
  }
  request.internal = true
  request.keepsLocation = false
  if (!isNamed) {
    request.uri = target.slice(0, question)
    request.args = target.slice(question + 1)
    return enterServer(request)
  }
  const named = request.server.locations.find(({ match, path }) => match === '@' && path === target)
  if (named) return enterLocation(request, named)
  logRequestError(request, `could not find named location "${target}"`)
  return { error: 500 }
}

function enterServer(request: Request): Outcome | Promise<Outcome> {
  request.location = undefined
  request.blocks = [request.server.block, request.worker.site.http]
  request.client = clientOf(request)
  const result = runScript(request, request.server.block)
  request.keepsLocation = false
  return result && result !== 'stop' ? result : findLocation(request)
}

function findLocation(request: Request): Outcome | Promise<Outcome> {
  const { locations } = request.server
  const picked = pickLocation(locations, request.uri, (pattern) => capture(request, pattern, request.uri))
  // A proxied prefix that ends in a slash redirects a request that lacks only that slash.
  const withSlash = locations.find(
    ({ path, block }) => path === `${request.uri}/` && block.some(({ name }) => name.endsWith('_pass')),
  )
  if (withSlash && !withSlash.pattern && picked?.path !== request.uri) {
    request.blocks = withSlash.blocks
    return { error: 301, headers: { location: `${withSlash.path}${request.args && `?${request.args}`}` } }
  }
  return enterLocation(request, picked)
}

async function enterLocation(request: Request, location: Location | undefined): Promise<Outcome> {
  request.location = location
  request.blocks = location?.blocks ?? [request.server.block, request.worker.site.http]
  if (!request.internal && setting(request.blocks, 'internal') !== undefined) return { error: 404 }
  requireSimulated(request, 'location')
  const { length } = bodyBytes(request.exchange.request.body)
  const limit = length > 0 && sizeBytes(setting(request.blocks, 'client_max_body_size') ?? '1m')
  if (limit && length > limit && !request.isErrorPage) {
    logRequestError(request, `client intended to send too large body: ${length} bytes`)
    return { error: 413 }
  }
  const { rewrites } = request
  const result = location && runScript(request, location.block)
  if (result && result !== 'stop') return result
  if (request.rewrites > rewrites && !request.keepsLocation) {
    if (request.rewrites <= uriChangesMax) return findLocation(request)
    logRequestError(request, `rewrite or internal redirection cycle while processing "${request.uri}"`)
    return { error: 500 }
  }
  request.client = clientOf(request)
  const admission = request.worker.limits.admit(request)
  const rejection = admission && (await admission)
  if (rejection) return rejection
  requireSimulated(request, 'access')
  return (await checkAccess(request)) ?? tryFiles(request) ?? content(request)
}

function content(request: Request): Outcome | Promise<Outcome> {
  const { location, blocks, worker } = request
  requireSimulated(request, 'content')
  const pass = lastOf(blocks[0], 'proxy_pass') ?? lastOf(location?.block, 'proxy_pass')
  if (pass) return proxy(request, pass)
  if (!lastOf(location?.block, 'stub_status')) return serveFile(request)
  worker.context.notSimulated("nginx's count of connections", 'stub_status counts one for each request', { manual })
  const { active, requests } = worker.counters
  const text = `Active connections: ${active} \nserver accepts handled requests\n ${requests} ${requests} ${requests} \nReading: 0 Writing: ${active} Waiting: 0 \n`
  return { status: 200, headers: { 'content-type': 'text/plain' }, body: new TextEncoder().encode(text) }
}
