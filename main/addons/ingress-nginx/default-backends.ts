/** The Services that answer in place of a location's own: default backends and custom error pages. */
import type { RouteBackend, RouteFilter, ServicePortRef } from '../../../preload/contract/topics/routing.ts'
import { customFilter } from './custom-filters.ts'
import { notInStore, type Inputs } from './inputs.ts'
import { labelBackend } from './logs.ts'
import type { Location } from './servers.ts'

export const defaultUpstream = 'upstream-default-backend'

function firstPort(key: string, inputs: Inputs): ServicePortRef | undefined {
  const { metadata, spec } = inputs.service(key) ?? {}
  const port = spec?.ports?.[0]?.port
  return port === undefined ? undefined : { namespace: metadata!.namespace!, name: metadata!.name, port }
}

/** The Service of --default-backend-service. */
export function defaultBackend(inputs: Inputs): RouteBackend | undefined {
  const key = inputs.flags.defaultBackend
  const service = key ? firstPort(key, inputs) : undefined
  if (key && !service) inputs.report.warning(`Error getting default backend "${key}": ${notInStore(key)}`)
  return service && labelBackend({ service, weight: 1 }, { upstream: defaultUpstream })
}

/** The Service of the default-backend annotation. */
function ownBackend({ ingress }: Location, more: Partial<RouteBackend>, inputs: Inputs): RouteBackend | undefined {
  const name = ingress?.annotations.defaultBackend
  const service = name ? firstPort(`${ingress.object.metadata.namespace}/${name}`, inputs) : undefined
  return (
    service &&
    labelBackend({ service, weight: 1, ...more }, { upstream: `custom-default-backend-${service.namespace}-${name}` })
  )
}

/** The headers that tell a default backend what failed. */
function namesOf({ ingress, upstream }: Location): Record<string, string> {
  const { namespace = '', name = '' } = ingress?.object.metadata ?? {}
  return {
    ...(ingress && { 'x-namespace': namespace, 'x-ingress-name': name }),
    ...(upstream && { 'x-service-name': upstream.service.name, 'x-service-port': String(upstream.service.port) }),
  }
}

/** Takes the requests of a location whose Service has no endpoints. */
export function fallbackBackend(
  location: Location,
  tls: RouteBackend['tls'],
  inputs: Inputs,
): RouteBackend | undefined {
  const headers = { 'x-code': '503', 'x-format': '$http_accept', ...namesOf(location) }
  const filters = [customFilter('headers', 'sets X-Code: 503 and the names of the Ingress and Service', headers)]
  return ownBackend(location, { tls, filters }, inputs)
}

/** The statuses of the annotation replace those of the ConfigMap, and only they use the annotation's backend. */
export function errorPages(location: Location, inputs: Inputs): RouteFilter[] {
  const { settings } = inputs
  const { customErrors: own = [], interceptsErrors = true } = location.ingress?.annotations ?? {}
  const inherited = settings['custom-http-errors'].map(Number)
  const statuses = own.length > 0 ? own : inherited
  if (statuses.length === 0) return []
  const intercepts =
    (own.length > 0 && interceptsErrors) || (inherited.length > 0 && !settings['disable-proxy-intercept-errors'])
  const fallback = defaultBackend(inputs)
  const backend = (own.length > 0 ? ownBackend(location, { fallback }, inputs) : undefined) ?? fallback
  const page = backend ? `the response of Service ${backend.service.name}` : '404, because there is no default backend'
  const description = `replaces ${intercepts ? 'any' : 'its own'} response with status ${statuses.join(', ')} by ${page}`
  return [customFilter('error-pages', description, { statuses, intercepts, backend, headers: namesOf(location) })]
}
