import type { RouteBackend, RouteFilter } from '../../../preload/contract/topics/routing.ts'
import { inRanges } from '../shared/routing/access.ts'
import type { Answer, Call, CustomFilter, ErrorPage } from '../shared/routing/dialect.ts'
import { patternOf } from '../shared/routing/matching.ts'
import type { Settings } from './settings.ts'
import { clientHost, clientScheme, expand } from './variables.ts'

/** The settings of each filter that only ingress-nginx has. Texts may contain nginx variables. */
interface FilterSettings {
  redirect: { status: number; to: string }
  'ssl-redirect': { status: number; to: string }
  rewrite: { pattern: string; ignoreCase: boolean; target: string; forwardedPrefix?: string }
  headers: Record<string, string>
  endpoints: RouteBackend
  'default-backend': RouteBackend | undefined
  'error-pages': {
    statuses: readonly number[]
    /** Whether the backends' errors are replaced too, and not only nginx's own. */
    intercepts: boolean
    backend: RouteBackend | undefined
    /** They name the Ingress and Service. */
    headers: Record<string, string>
  }
  'limit-connections': { zone: string; connections: number; status: number; exempt: readonly string[] }
  /** The cookie's name. */
  'same-site': string
}

type Implementations = {
  [Name in keyof FilterSettings]: {
    request?(call: Call, settings: FilterSettings[Name]): Answer | undefined
    response?(...given: [Parameters<Response>[0], Call, FilterSettings[Name]]): ReturnType<Response>
    errorPage?(...given: [Parameters<Response>[0], Call, FilterSettings[Name]]): ErrorPage | undefined
  }
}
type Response = NonNullable<CustomFilter['response']>

export interface FilterEnvironment {
  settings(): Settings
  /** The answer for a backend that cannot take requests. */
  unavailable(backend: RouteBackend, call: Call): Answer | undefined
  logError(call: Call, text: string): void
}

export const customFilter = <Name extends keyof FilterSettings>(
  name: Name,
  description: string,
  settings: FilterSettings[Name],
): RouteFilter => ({ type: 'custom', name, description, settings })

export const redirectTo = (status: number, to: string, description: string): RouteFilter =>
  customFilter('redirect', description, { status, to })

const redirect = (status: number, location: string): Answer => ({
  outcome: 'redirect',
  status,
  text: `redirects to ${location}`,
  headers: { location },
})

const escapePath = (path: string): string => path.replace(/[^!-~]+|["#%<>?\\^`{|}]/gu, encodeURIComponent)
const rejectsSameSiteNone = (agent: string): boolean =>
  /Chrome\/[456]|CPU iPhone OS 12|iPad; CPU OS 12/.test(agent) ||
  (agent.includes('Intel Mac OS X 10_14') && agent.includes('Safari') && !agent.includes('Chrome'))

export function customFilters(environment: FilterEnvironment): Record<string, CustomFilter> {
  const text = (template: string, call: Call, groups?: readonly (string | undefined)[]): string =>
    expand(template, call, environment.settings(), groups)
  const active = new Map<string, number>()
  const counted = new WeakSet<Call>()
  const filters: Implementations = {
    redirect: { request: (call, { status, to }) => redirect(status, text(to, call)) },
    'ssl-redirect': {
      request: (call, { status, to }) =>
        clientScheme(call, environment.settings()) === 'http' ? redirect(status, text(to, call)) : undefined,
    },
    rewrite: {
      request(call, rewrite) {
        const { pattern, target, forwardedPrefix } = rewrite
        const groups = patternOf(rewrite, pattern, 'none')?.exec(call.path) ?? undefined
        if (forwardedPrefix) call.upstream.headers['x-forwarded-prefix'] = text(forwardedPrefix, call, groups)
        if (!groups) return undefined
        if (/^(?:https?:\/\/|\$scheme)/.test(target))
          return redirect(
            302,
            text(
              target,
              call,
              groups.map((each) => each && escapePath(each)),
            ) + call.query,
          )
        call.upstream.path = escapePath(text(target, call, groups))
        if (call.upstream.path !== '') return undefined
        environment.logError(call, 'the rewritten URI has a zero length')
        return { outcome: 'refused', status: 500, text: 'the rewritten path is empty' }
      },
    },
    headers: {
      request(call, headers) {
        for (const [name, template] of Object.entries(headers)) {
          const value = text(template, call)
          if (value !== '') call.upstream.headers[name] = value
        }
        return undefined
      },
    },
    endpoints: {
      request(call, backend) {
        const answer = environment.unavailable(backend, call)
        if (answer) call.backend = backend
        return answer
      },
    },
    'default-backend': {
      request: (call, backend) =>
        backend && !environment.unavailable(backend, call)
          ? undefined
          : { outcome: 'no-route', status: 404, text: 'no Ingress rule matches this path' },
    },
    'error-pages': {
      errorPage({ status, headers: failed }, call, { statuses, intercepts, backend, headers: names }) {
        if (!statuses.includes(status) || (!intercepts && !call.answer)) return undefined
        const { method, path, body } = call.request
        const headers = {
          ...call.headers,
          ...names,
          ...(call.headers.accept && { 'x-format': call.headers.accept }),
          host: clientHost(call, environment.settings()),
          'x-code': String(status),
          'x-original-uri': path,
          'x-request-id': call.requestId!,
          'x-forwarded-for': call.client,
        }
        const challenge = failed['www-authenticate']
        return {
          backend,
          request: { method, path: `/${call.query}`, headers, body },
          headers: call.answer?.headers ?? (challenge ? { 'www-authenticate': challenge } : {}),
        }
      },
    },
    'limit-connections': {
      request(call, { zone, connections, status, exempt }) {
        if (call.preview || inRanges(exempt, call.client)) return undefined
        const key = `${zone} ${call.client}`
        const count = active.get(key) ?? 0
        if (count >= connections) {
          environment.logError(call, `limiting connections by zone "${zone}"`)
          return { outcome: 'rate-limited', status, text: `the client already has ${connections} requests in progress` }
        }
        active.set(key, count + 1)
        counted.add(call)
        return undefined
      },
      response(response, call, { zone }) {
        const key = `${zone} ${call.client}`
        if (counted.delete(call) && active.set(key, active.get(key)! - 1).get(key) === 0) active.delete(key)
        return response
      },
    },
    'same-site': {
      response(response, { headers }, name) {
        const cookie = response.headers['set-cookie']
        if (!cookie?.startsWith(`${name}=`) || !rejectsSameSiteNone(headers['user-agent'] ?? '')) return response
        return { ...response, headers: { ...response.headers, 'set-cookie': cookie.replace('; SameSite=None', '') } }
      },
    },
  }
  return filters
}
