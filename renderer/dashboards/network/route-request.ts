import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import type { RouteEntry, RouteTestRequest, RouteTestResult, RoutingState } from '../../../preload/contract/routing.ts'
import type { RouteSource } from '../../../preload/contract/topics/routing.ts'
import type { ObjectReference } from '../../../main/explain/objects/object.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import { counted } from '../../../main/text/number.ts'

const namedMax = 3
const gatewayGroup = 'gateway.networking.k8s.io'
const groups: Readonly<Record<string, string>> = {
  Ingress: 'networking.k8s.io',
  HTTPRoute: gatewayGroup,
  Gateway: gatewayGroup,
}

export const hasRoutes = ({ group, kind }: ObjectReference): boolean =>
  Object.hasOwn(groups, kind) && groups[kind] === group

/** Undefined for a controller's own kinds, whose group the table does not give. */
export function referenceOfSource({ kind, namespace, name }: RouteSource): ObjectReference | undefined {
  const group = kind === 'Service' ? '' : Object.hasOwn(groups, kind) ? groups[kind] : undefined
  return group === undefined ? undefined : { group, kind, namespace, name }
}

export function entryLabel({ proxy, gateway, service, pod, protocol, port }: RouteEntry): string {
  const { namespace } = service ?? pod
  const own = namespace === proxy.toLowerCase() ? proxy : `${proxy} in ${namespace}`
  return `${protocol} ${port}, ${gateway ? `Gateway ${gateway.namespace}/${gateway.name}` : own}`
}

/** A request to start with: one for the object, or else for the first route. */
export function exampleFor(
  { entries, routes }: RoutingState,
  source: RouteSource | undefined,
): RoutingState['routes'][number]['example'] | undefined {
  const isIt = (other: RouteSource | undefined): boolean =>
    other?.kind === source?.kind && other?.namespace === source?.namespace && other?.name === source?.name
  if (!source) return routes[0] && { ...routes[0].example, entry: undefined }
  if (source.kind !== 'Gateway') return routes.find((route) => isIt(route.source))?.example
  const own = entries.filter(({ gateway }) => isIt(gateway)).map(({ id }) => id)
  const route = routes.find(({ example }) => own.includes(example.entry ?? ''))
  return route?.example ?? { entry: own[0], host: 'example.com', path: '/' }
}

/** Reads one `Name: value` a line. Throws an error for the user. */
export function parseHeaders(text: string): Record<string, string> {
  const headers = new Map<string, string>()
  for (const line of text.split('\n').filter((each) => each.trim())) {
    const colon = line.indexOf(':')
    const name = line.slice(0, Math.max(0, colon)).trim().toLowerCase()
    if (!name) throw new Error('Write each header on its own line, as Name: value.')
    const value = line.slice(colon + 1).trim()
    const before = headers.get(name)
    headers.set(name, before === undefined ? value : `${before}${name === 'cookie' ? ';' : ','} ${value}`)
  }
  return Object.fromEntries(headers)
}

export function outcomeOf({ end }: RouteTestResult): { readonly mark: HealthMark; readonly sentence: string } {
  if (end.type === 'no-proxy') return { mark: 'failed', sentence: 'No Ingress controller or Gateway is running.' }
  if (end.type === 'answer')
    return {
      mark: end.status < 400 ? 'completed' : 'failed',
      sentence: end.location
        ? `The proxy redirects with ${end.status} to ${end.location}`
        : `The proxy answers ${end.status}: ${end.text}.`,
    }
  const used = end.backends.filter(({ share }) => share > 0)
  const failing = used.filter(({ failure }) => failure)
  const { service, failure } = used[0]!
  if (failure && failing.length === used.length)
    return { mark: 'failed', sentence: `The proxy answers ${failure.status}: ${failure.text}.` }
  const named = used.map((each) => `${each.service.name} (${percent(each.share)})`).join(' or ')
  const several = used.length > namedMax ? `one of ${counted(used.length, 'Service')}` : `Service ${named}`
  const where = `goes to ${used.length === 1 ? `Service ${service.name}` : several}`
  const lost = failing.reduce((sum, { share }) => sum + share, 0)
  return lost > 0
    ? { mark: 'pending', sentence: `The request ${where}, and ${percent(lost)} of such requests fail.` }
    : { mark: 'completed', sentence: `The request ${where}.` }
}

export const percent = (share: number): string => `${Number((share * 100).toFixed(1))}%`

/** The curl command that really sends the request from a node. */
export function curlCommand(request: RouteTestRequest, { protocol, address, port }: RouteEntry): string {
  const { host, path, method = 'GET', headers = {} } = request
  const name = host.replace(/:\d+$/, '')
  const isSecure = protocol === 'HTTPS'
  const suffix = port === (isSecure ? 443 : 80) ? '' : `:${port}`
  const ip = address.includes(':') ? `[${address}]` : address
  const url = `${protocol.toLowerCase()}://${name}${suffix}${path}`
  const flags = { '-k': isSecure, '-X': method !== 'GET' && method !== 'HEAD' && method }
  return [
    buildCommand(method === 'HEAD' ? 'curl -I' : 'curl -i', [], { ...flags, '--resolve': `${name}:${port}:${ip}` }),
    ...Object.entries(headers).map(([key, value]) => buildCommand('-H', [`${key}: ${value}`])),
    buildCommand('--url', [url]).replace('--url ', ''),
  ].join(' ')
}
