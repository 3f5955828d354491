import type { RehearsalObject } from '../../../preload/contract/rehearsal.ts'
import { covers, overlap } from '../../addons/shared/gateway/hostnames.ts'
import type { Listener } from '../../addons/shared/gateway/kinds.ts'
import type { Ingress, IngressBackend } from '../../api/generated/types.ts'
import { matchesSelector, selectorOf } from '../../api/machinery/labels.ts'
import { idOf, listOf } from './objects.ts'

interface Reference {
  readonly kind?: string
  readonly namespace?: string
  readonly name?: string
  readonly port?: number
}

export interface HttpRouteSpec {
  readonly parentRefs?: readonly (Reference & { readonly sectionName?: string })[]
  readonly useDefaultGateways?: string
  readonly hostnames?: readonly string[]
  readonly rules?: readonly {
    readonly matches?: readonly { readonly path?: { readonly value?: string } }[]
    readonly backendRefs?: readonly (Reference & { readonly weight?: number })[]
  }[]
}

export interface RouteBackend {
  /** Of a request that the rule matches. */
  readonly host: string
  readonly path: string
  /** Every host and path that the rule matches. Empty for any. */
  readonly hosts: readonly string[]
  readonly paths: readonly string[]
  readonly namespace: string
  /** Undefined if the backend is not a Service. */
  readonly service: string | undefined
  readonly port: number | string
}

/** The literal start of a path that may be a pattern. */
export const literalPath = (path: unknown): string =>
  (typeof path === 'string' && /^\/[\w/.~%-]*/.exec(path.replace(/\.[*+].*$/, ''))?.[0]) || '/'

const stringsOf = (list: unknown): string[] => [list].flat().filter((each) => typeof each === 'string')

const isGatewayApi = ({ apiVersion }: RehearsalObject): boolean => apiVersion.startsWith('gateway.networking.k8s.io/')

export const isIngress = ({ apiVersion, kind }: RehearsalObject): boolean =>
  kind === 'Ingress' && apiVersion === 'networking.k8s.io/v1'

export const isHttpRoute = (object: RehearsalObject): boolean => object.kind === 'HTTPRoute' && isGatewayApi(object)

export const isRoute = (object: RehearsalObject): boolean =>
  isIngress(object) || (isGatewayApi(object) && object.kind.endsWith('Route'))

export function backendsOf(route: RehearsalObject, defaultNamespace: string): RouteBackend[] {
  const { namespace } = idOf(route, defaultNamespace)
  const request = (host: unknown, path: unknown): Pick<RouteBackend, 'host' | 'path'> => ({
    host: (typeof host === 'string' && host ? host : 'example.com').replace(/^\*/, 'www'),
    path: literalPath(path),
  })
  if (!isIngress(route)) {
    const { hostnames, rules } = (route.spec ?? {}) as HttpRouteSpec
    return listOf(rules).flatMap(({ matches, backendRefs }) =>
      listOf(backendRefs)
        .filter(({ weight }) => weight !== 0)
        .map((backend) => ({
          ...request(hostnames?.[0], listOf(matches)[0]?.path?.value),
          hosts: stringsOf(hostnames),
          paths: listOf(matches).map(({ path }) => literalPath(path?.value)),
          namespace: backend.namespace || namespace,
          service: (backend.kind || 'Service') === 'Service' ? backend.name : undefined,
          port: backend.port ?? 0,
        })),
    )
  }
  const { rules, defaultBackend } = (route as unknown as Ingress).spec ?? {}
  const of = (host: unknown, path: unknown, backend: IngressBackend | undefined): RouteBackend => {
    const port = backend?.service?.port?.name || (backend?.service?.port?.number ?? 0)
    // The AWS Load Balancer Controller takes such a backend from an annotation.
    const service = port === 'use-annotation' ? undefined : backend?.service?.name
    return { ...request(host, path), hosts: stringsOf(host), paths: [literalPath(path)], namespace, service, port }
  }
  return [
    ...listOf(rules).flatMap(({ host, http }) =>
      listOf(http?.paths).map(({ path, backend }) => of(host, path, backend)),
    ),
    ...(defaultBackend ? [of(undefined, '/', defaultBackend)] : []),
  ]
}

/** `url` has no scheme. As in a run, every path is a prefix. */
export function matchesUrl({ hosts, paths }: RouteBackend, url: string): boolean {
  const host = url.split('/')[0]!
  return (
    (hosts.length === 0 || hosts.some((each) => covers(each, host))) &&
    (paths.length === 0 || paths.some((each) => `${url}/`.startsWith(`${host}${each.replace(/\/$/, '')}/`)))
  )
}

/** Why no Gateway takes a route. A Gateway is assumed to exist in a namespace for which the input has none. */
export function whyDetached(
  route: RehearsalObject,
  objects: readonly RehearsalObject[],
  namespace: string,
): string | undefined {
  if (isIngress(route)) return undefined
  const { parentRefs, hostnames, useDefaultGateways = 'None' } = (route.spec ?? {}) as HttpRouteSpec
  if (useDefaultGateways !== 'None') return undefined
  if (listOf(parentRefs).length === 0) return 'It has no parentRefs, so no Gateway serves it.'
  const [own, hosts] = [idOf(route, namespace).namespace, stringsOf(hostnames)]
  const reasons = listOf(parentRefs).map((parent) => {
    const place = parent.namespace || own
    const gateways = objects.filter(
      (each) => each.kind === 'Gateway' && isGatewayApi(each) && idOf(each, namespace).namespace === place,
    )
    if (gateways.length === 0 || (parent.kind || 'Gateway') !== 'Gateway') return undefined
    const gateway = gateways.find(({ metadata }) => metadata.name === parent.name)
    if (!gateway) return `The input has no Gateway ${parent.name}.`
    const named = listOf((gateway.spec as { listeners?: Listener[] } | undefined)?.listeners).filter(
      ({ name, port }) => name === (parent.sectionName ?? name) && port === (parent.port ?? port),
    )
    const none = `Gateway ${parent.name} has no listener that`
    if (named.length === 0) return `${none} matches its parentRefs.`
    const allowed = named.filter((listener) => allowsNamespace(listener, place, own, objects))
    if (allowed.length === 0) return `${none} allows routes from namespace ${own}.`
    const isServed = (host: string): boolean => allowed.some(({ hostname }) => overlap(stringsOf(hostname)[0], host))
    return hosts.length === 0 || hosts.some(isServed) ? undefined : `${none} accepts it for ${hosts.join(' or ')}.`
  })
  return reasons.every(Boolean) ? reasons[0] : undefined
}

/** A Namespace that is not in the input is assumed to have the labels that the listener selects. */
function allowsNamespace(
  { allowedRoutes }: Listener,
  gatewayNamespace: string,
  name: string,
  objects: readonly RehearsalObject[],
): boolean {
  const { from, selector } = allowedRoutes?.namespaces ?? {}
  if (from !== 'Selector') return from === 'All' || name === gatewayNamespace
  const nameLabel = 'kubernetes.io/metadata.name'
  const known = objects.find(({ kind, metadata }) => kind === 'Namespace' && metadata.name === name)
  try {
    const parsed = selectorOf(selector)
    const requirements = parsed.requirements.filter(({ key }) => known || key === nameLabel)
    return matchesSelector({ ...parsed, requirements }, { ...known?.metadata.labels, [nameLabel]: name })
  } catch {
    // An invalid selector selects nothing.
    return false
  }
}
