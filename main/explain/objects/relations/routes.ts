/** Where Ingresses and the Gateway API's routes lead. */
import type { Ingress, IngressBackend } from '../../../api/generated/types.ts'
import { listOf } from '../list-of.ts'
import { isAction } from '../../../api/machinery/ingress-action.ts'

/** An object that may not have been validated. */
interface Manifest {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: { readonly namespace?: string | undefined }
  readonly spec?: unknown
}

interface Reference {
  readonly group?: string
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

export const stringsOf = (list: unknown): string[] => [list].flat().filter((each) => typeof each === 'string')

export const isGatewayApi = ({ apiVersion }: Manifest): boolean => apiVersion.startsWith('gateway.networking.k8s.io/')

export const isIngress = ({ apiVersion, kind }: Manifest): boolean =>
  kind === 'Ingress' && apiVersion === 'networking.k8s.io/v1'

export const isHttpRoute = (object: Manifest): boolean => object.kind === 'HTTPRoute' && isGatewayApi(object)

export const isRoute = (object: Manifest): boolean =>
  isIngress(object) || (isGatewayApi(object) && object.kind.endsWith('Route'))

/** A backend with the weight 0 gets no requests, and is left out unless `withIdle` is set. */
export function backendsOf(route: Manifest, defaultNamespace = '', withIdle = false): RouteBackend[] {
  const namespace = route.metadata.namespace || defaultNamespace
  const request = (host: unknown, path: unknown): Pick<RouteBackend, 'host' | 'path'> => ({
    host: (typeof host === 'string' && host ? host : 'example.com').replace(/^\*/, 'www'),
    path: literalPath(path),
  })
  if (!isIngress(route)) {
    const { hostnames, rules } = (route.spec ?? {}) as HttpRouteSpec
    return listOf(rules).flatMap(({ matches, backendRefs }) =>
      listOf(backendRefs)
        .filter(({ weight }) => withIdle || weight !== 0)
        .map((backend) => ({
          ...request(hostnames?.[0], listOf(matches)[0]?.path?.value),
          hosts: stringsOf(hostnames),
          paths: listOf(matches).map(({ path }) => literalPath(path?.value)),
          namespace: backend.namespace || namespace,
          service: !backend.group && (backend.kind || 'Service') === 'Service' ? backend.name : undefined,
          port: backend.port ?? 0,
        })),
    )
  }
  const { rules, defaultBackend } = (route as unknown as Ingress).spec ?? {}
  const of = (host: unknown, path: unknown, backend: IngressBackend | undefined): RouteBackend => {
    const port = backend?.service?.port?.name || (backend?.service?.port?.number ?? 0)
    const service = isAction(backend?.service) ? undefined : backend?.service?.name
    return { ...request(host, path), hosts: stringsOf(host), paths: [literalPath(path)], namespace, service, port }
  }
  return [
    ...listOf(rules).flatMap(({ host, http }) =>
      listOf(http?.paths).map(({ path, backend }) => of(host, path, backend)),
    ),
    ...(defaultBackend ? [of(undefined, '/', defaultBackend)] : []),
  ]
}
