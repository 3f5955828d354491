import { BridgeError } from '../../preload/contract/bridge.ts'
import type { TrafficRequest, TrafficTarget } from '../../preload/contract/traffic.ts'
import type { Ingress, Service } from '../api/generated/types.ts'
import { serviceKind } from '../api/kinds/core/service.ts'
import { ingressKind } from '../api/kinds/networking/ingress.ts'
import type { KubeObject } from '../api/machinery/object.ts'
import {
  gatewayKind,
  httpRouteKind,
  ownerLabel,
  type Gateway,
  type HttpRoute,
} from '../addons/shared/routing/gateway-api-kinds.ts'
import { hostMatches } from '../addons/shared/routing/http-route-matching.ts'
import { redirectsToTls } from '../addons/shared/routing/ingress-tls.ts'
import type { ClusterObjects } from './cluster-objects.ts'

/** What the clients request. It is fixed at the start, like a real client's URL. */
export interface Plan {
  readonly host: string
  readonly port: number
  readonly path: string
  readonly secure: boolean
  /** Clients in the cluster look this name up. */
  readonly lookup?: { readonly name: string; readonly type: 'A' | 'AAAA' }
  /** The Ingress or HTTPRoute. */
  readonly target?: TrafficTarget
  /** The result of `lookup`, for clients that have it cached. */
  readonly address?: string
  /** External clients enter through a controller's Service, which may be replaced during the run. */
  readonly entry?: () => Service | undefined
}

export const invalid = (message: string): BridgeError => new BridgeError({ code: 'invalid', message })

export function urlOf({ secure, host, port, path }: Plan): string {
  return `${secure ? 'https' : 'http'}://${host}${port === (secure ? 443 : 80) ? '' : `:${port}`}${path}`
}

/** Throws a BridgeError that explains why the target cannot receive traffic. */
export function planFor(request: TrafficRequest, objects: ClusterObjects, clusterDomain: string): Plan {
  const { kind, namespace, name } = request.target
  const found = objects.get(
    { Service: serviceKind, Ingress: ingressKind, HTTPRoute: httpRouteKind }[kind],
    namespace,
    name,
  )
  if (!found) throw new BridgeError({ code: 'not-found', message: `There is no ${kind} ${namespace}/${name}.` })
  if (kind === 'Service') return servicePlan(request, found as Service, clusterDomain)
  return kind === 'Ingress'
    ? ingressPlan(request, found as Ingress, objects)
    : routePlan(request, found as HttpRoute, objects)
}

function servicePlan(request: TrafficRequest, { metadata, spec = {} }: Service, clusterDomain: string): Plan {
  const { name, namespace } = metadata
  if (spec.type === 'ExternalName') throw invalid(`Service ${name} is an ExternalName, so it has no pods to send to.`)
  const ports = (spec.ports ?? []).filter(({ protocol = 'TCP' }) => protocol === 'TCP')
  const port = request.port === undefined ? ports[0] : ports.find((each) => each.port === request.port)
  if (!port)
    throw invalid(
      ports.length === 0
        ? `Service ${name} has no TCP port. The clients speak HTTP.`
        : `Service ${name} has no TCP port ${request.port}. It has ${ports.map((each) => each.port).join(', ')}.`,
    )
  return {
    host: request.host ?? `${name}.${namespace}`,
    // Nothing translates the port of a headless Service.
    port: spec.clusterIP === 'None' && typeof port.targetPort === 'number' ? port.targetPort : port.port,
    path: request.path ?? '/',
    secure: port.port === 443 || port.name === 'https' || port.appProtocol === 'https',
    lookup: { name: `${name}.${namespace}.svc.${clusterDomain}`, type: spec.ipFamilies?.[0] === 'IPv6' ? 'AAAA' : 'A' },
  }
}

function ingressPlan(request: TrafficRequest, ingress: Ingress, objects: ClusterObjects): Plan {
  const rules = ingress.spec?.rules ?? []
  const rule = rules.find(({ host }) => host === request.host) ?? rules[0]
  const host = request.host ?? concreteHost(rule?.host)
  const secure = redirectsToTls([ingress], host)
  const port = secure ? 443 : 80
  const published = (ingress.status?.loadBalancer?.ingress ?? []).map(({ ip }) => ip)
  const entry = (): Service | undefined => {
    const services = objects
      .list<Service>(serviceKind)
      .filter((each) => each.spec?.selector?.['app.kubernetes.io/name'] === 'ingress-nginx' && hasNodePort(each, port))
    return (
      services.find(({ status }) => status?.loadBalancer?.ingress?.some(({ ip }) => published.includes(ip))) ??
      services[0]
    )
  }
  if (!entry())
    throw invalid(
      `No ingress controller has a NodePort or LoadBalancer Service with port ${port}. ` +
        'Install the ingress-nginx add-on.',
    )
  // For a regular expression, use the text before its first operator.
  const path = request.path ?? (rule?.http?.paths[0]?.path?.replace(/\.?[(*[$?+].*$/, '') || '/')
  return { host, port, path, secure, entry: cached(entry, objects) }
}

function routePlan(request: TrafficRequest, { metadata, spec }: HttpRoute, objects: ClusterObjects): Plan {
  const parent = spec.parentRefs?.find(({ kind }) => kind === 'Gateway')
  if (!parent) throw invalid(`HTTPRoute ${metadata.name} names no Gateway in its parentRefs.`)
  const gateway = (): Gateway | undefined =>
    objects.get(gatewayKind, parent.namespace ?? metadata.namespace, parent.name)
  const wanted = request.host ?? spec.hostnames?.[0]
  const listeners = (gateway()?.spec.listeners ?? []).filter(
    ({ name, port }) => (parent.sectionName ?? name) === name && (parent.port ?? port) === port,
  )
  const listener = listeners.find(({ hostname = '' }) => !wanted || hostMatches(hostname, wanted)) ?? listeners[0]
  if (!listener) throw invalid(`There is no Gateway ${parent.name} with a listener for HTTPRoute ${metadata.name}.`)
  const entry = (): Service | undefined => {
    const uid = gateway()?.metadata.uid
    return objects
      .list<Service>(serviceKind)
      .find((each) => uid && each.metadata.labels?.[ownerLabel] === uid && hasNodePort(each, listener.port))
  }
  if (!entry()) throw invalid(`Gateway ${parent.name} is not programmed yet. See its status.`)
  const matches = (spec.rules ?? []).flatMap((rule) => rule.matches ?? [])
  const match = matches.find(({ headers, queryParams, method = 'GET' }) => !headers && !queryParams && method === 'GET')
  return {
    host: concreteHost(wanted ?? listener.hostname),
    port: listener.port,
    path: request.path ?? (match ?? matches[0])?.path.value ?? '/',
    secure: listener.protocol === 'HTTPS',
    entry: cached(entry, objects),
  }
}

const concreteHost = (host = 'example.com'): string => host.replace(/^\*/, 'www')

function hasNodePort({ spec }: Service, wanted: number): boolean {
  return spec?.ports?.some(({ port, nodePort }) => port === wanted && nodePort) ?? false
}

/** Searches again only when the Service that was found is gone. */
function cached<T extends KubeObject>(find: () => T | undefined, objects: ClusterObjects): () => T | undefined {
  let last: T | undefined
  return () => (last = (last && objects.get<T>(serviceKind, last.metadata.namespace, last.metadata.name)) ?? find())
}
