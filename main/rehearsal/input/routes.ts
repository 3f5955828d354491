import type { RehearsalObject } from '../../../preload/contract/rehearsal.ts'
import type { Ingress, IngressBackend } from '../../api/generated/types.ts'
import { idOf, listOf } from './objects.ts'

interface Reference {
  readonly kind?: string
  readonly namespace?: string
  readonly name?: string
  readonly port?: number
}

export interface HttpRouteSpec {
  readonly parentRefs?: readonly (Reference & { readonly sectionName?: string })[]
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
  readonly namespace: string
  /** Undefined if the backend is not a Service. */
  readonly service: string | undefined
  readonly port: number | string
}

/** The literal start of a path that may be a pattern. */
export const literalPath = (path: unknown): string =>
  (typeof path === 'string' && /^\/[\w/.~%-]*/.exec(path.replace(/\.[*+].*$/, ''))?.[0]) || '/'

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
    return { ...request(host, path), namespace, service, port }
  }
  return [
    ...listOf(rules).flatMap(({ host, http }) =>
      listOf(http?.paths).map(({ path, backend }) => of(host, path, backend)),
    ),
    ...(defaultBackend ? [of(undefined, '/', defaultBackend)] : []),
  ]
}

/** Why no Gateway takes a route. A Gateway is assumed to exist in a namespace for which the input has none. */
export function whyDetached(
  route: RehearsalObject,
  objects: readonly RehearsalObject[],
  namespace: string,
): string | undefined {
  const reasons = listOf((route.spec as HttpRouteSpec | undefined)?.parentRefs).map((parent) => {
    const place = parent.namespace || idOf(route, namespace).namespace
    const gateways = objects.filter(
      (each) => each.kind === 'Gateway' && isGatewayApi(each) && idOf(each, namespace).namespace === place,
    )
    if (gateways.length === 0 || (parent.kind || 'Gateway') !== 'Gateway') return undefined
    const gateway = gateways.find(({ metadata }) => metadata.name === parent.name)
    if (!gateway) return `The input has no Gateway ${parent.name}.`
    const hasListener = listOf((gateway.spec as { listeners?: Reference[] } | undefined)?.listeners).some(
      ({ name, port }) => name === (parent.sectionName ?? name) && port === (parent.port ?? port),
    )
    return hasListener ? undefined : `Gateway ${parent.name} has no listener that matches its parentRefs.`
  })
  return reasons.every(Boolean) ? reasons[0] : undefined
}
