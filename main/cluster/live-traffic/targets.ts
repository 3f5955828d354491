import { BridgeError } from '../../../preload/contract/bridge.ts'
import type { TrafficRequest, TrafficTarget } from '../../../preload/contract/traffic.ts'
import type { Service } from '../../api/generated/types.ts'
import { serviceKind } from '../../api/kinds/core/service/service.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import type { ClusterObjects } from './cluster-objects.ts'
import type { Entry } from './routes/entries.ts'
import { RouteIndex } from './routes/route-index.ts'
import { routeKinds, whyUnserved } from './routes/route-objects.ts'
import { stoppedProxyOf } from './routes/stopped-proxy.ts'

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
  /** External clients enter through a proxy's Service, which may be replaced during the run, or a port of its node. */
  readonly entry?: () => { readonly service?: Service; readonly hostPort?: Endpoint } | undefined
}

export const invalid = (message: string): BridgeError => new BridgeError({ code: 'invalid', message })

export function urlOf({ secure, host, port, path }: Plan): string {
  return `${secure ? 'https' : 'http'}://${host}${port === (secure ? 443 : 80) ? '' : `:${port}`}${path}`
}

/** Throws a BridgeError that explains why the target cannot receive traffic. */
export function planFor(
  request: TrafficRequest,
  objects: ClusterObjects,
  clusterDomain: string,
  entries: () => Entry[],
): Plan {
  const { kind, namespace, name } = request.target
  const found = objects.get({ Service: serviceKind, ...routeKinds }[kind], namespace, name)
  if (!found) throw new BridgeError({ code: 'not-found', message: `There is no ${kind} ${namespace}/${name}.` })
  if (kind === 'Service') return servicePlan(request, found as Service, clusterDomain)
  return routePlan(request, found, objects, entries)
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

function routePlan(request: TrafficRequest, route: KubeObject, objects: ClusterObjects, entries: () => Entry[]): Plan {
  const { kind, name } = request.target
  const { entry, host, path } = new RouteIndex(entries()).requestFor(route, request)
  if (!entry) {
    const stopped = stoppedProxyOf(route, host, objects)
    if (!stopped)
      throw invalid(`No proxy serves ${kind} ${name}: ${whyUnserved(route, objects)}. Install a controller for it.`)
    const { port, secure } = stopped
    const find = (): { service: Service } | undefined => {
      const service = stopped.service()
      return service && { service }
    }
    return { host, port, path, secure, target: request.target, entry: find }
  }
  const { proxy, protocol, port } = entry.view
  if (!entry.nodePort && !entry.hostPort)
    throw invalid(
      `The clients are outside the cluster, and cannot reach port ${port} of ${proxy}. ` +
        'Give it a NodePort or LoadBalancer Service.',
    )
  let last = entry
  const find = (): ReturnType<NonNullable<Plan['entry']>> => {
    const metadata = last.nodePort ? last.service?.metadata : undefined
    const service = metadata && objects.get<Service>(serviceKind, metadata.namespace, metadata.name)
    if (service) return { service }
    const now = new RouteIndex(entries()).requestFor(route, { host, path }).entry
    if (now?.view.protocol !== protocol || now.view.port !== port) return undefined
    last = now
    return now.nodePort ? { service: now.service } : { hostPort: now.hostPort }
  }
  return {
    host,
    port: entry.nodePort ? port : entry.hostPort!.port,
    path,
    secure: protocol === 'HTTPS',
    target: request.target,
    entry: find,
  }
}
