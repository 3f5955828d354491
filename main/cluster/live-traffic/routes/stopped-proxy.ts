import type { Ingress, Service } from '../../../api/generated/types.ts'
import { serviceKind } from '../../../api/kinds/core/service/service.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { ObjectCache } from '../../../api/kinds/object-cache.ts'
import { parentsOf, routeKinds } from './route-objects.ts'

interface Gateway extends KubeObject {
  readonly spec?: { readonly listeners?: readonly { readonly port: number; readonly protocol: string }[] }
  readonly status?: { readonly addresses?: readonly { readonly value: string }[] }
}

export interface StoppedProxy {
  readonly port: number
  readonly secure: boolean
  readonly service: () => Service | undefined
}

/** The Service of a route's proxy that is down or still starting, and so has no table. Clients can still send to it. */
export function stoppedProxyOf(route: KubeObject, host: string, objects: ObjectCache): StoppedProxy | undefined {
  const through = (port: number, secure: boolean, isIts: (service: Service) => boolean): StoppedProxy | undefined => {
    const service = (): Service | undefined =>
      objects
        .list<Service>(serviceKind)
        .find((each) => isIts(each) && each.spec?.ports?.some((one) => one.port === port && one.nodePort))
    return service() && { port, secure, service }
  }
  if (route.kind === 'Ingress') {
    const { spec, status } = route as Ingress
    const secure = spec?.tls?.some(({ hosts }) => hosts?.includes(host)) ?? false
    const port = secure ? 443 : 80
    const published = (status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => ip ?? [])
    return (
      through(port, secure, (service) => hasAddress(service, published)) ??
      // The add-on publishes a node's address, and none before its first start.
      through(port, secure, ({ spec }) => spec?.selector?.['app.kubernetes.io/name'] === 'ingress-nginx')
    )
  }
  const [parent] = parentsOf(route)
  const gatewayKind = { group: routeKinds.HTTPRoute.group, kind: 'Gateway' }
  const gateway = parent && objects.get<Gateway>(gatewayKind, parent.namespace, parent.name)
  const [listener] = gateway?.spec?.listeners ?? []
  const addresses = (gateway?.status?.addresses ?? []).map(({ value }) => value)
  return listener && through(listener.port, listener.protocol === 'HTTPS', (service) => hasAddress(service, addresses))
}

function hasAddress({ spec, status }: Service, addresses: readonly string[]): boolean {
  const own = [spec?.clusterIP, ...(status?.loadBalancer?.ingress ?? []).map(({ ip }) => ip)]
  return addresses.some((address) => own.includes(address))
}
