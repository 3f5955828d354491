import type { ServicePort } from '../../../../main/api/generated/types.ts'
import { isHeadless } from '../../../../main/api/kinds/discovery/service-endpoints.ts'
import { ServiceAccess } from '../../answers/reachability/service-access.ts'
import { backendsOf } from '../../candidates/service-backends.ts'
import { selectedPods } from '../../candidates/service-pods.ts'
import { endpointRows, type EndpointRow } from './endpoint-rows.ts'
import { balancerFault, localFault, policyFault, rulesFault } from './faults.ts'
import { forwardOf, type Forward } from './port-forward.ts'
import { routesTo, type RouteIn } from './routes.ts'
import type { Fault, ServiceFacts } from './service-facts.ts'
import { PortTraffic, type TrafficPath } from './traffic.ts'

/** A way in, with the fault that only it has. */
export interface Entrance {
  readonly way: TrafficPath
  readonly fault: Fault | undefined
}

/** The ways into one port of a Service. */
export interface PortModel {
  readonly port: ServicePort | undefined
  readonly index: number
  readonly traffic: PortTraffic
  readonly rows: readonly EndpointRow[]
  /** Its fault is kube-proxy's, or the traffic policy's. */
  readonly fromPods: Entrance
  /** NetworkPolicies that drop some pods' connections. */
  readonly policy: Fault | undefined
  readonly nodePort: Entrance | undefined
  readonly loadBalancer: Entrance | undefined
  /** Those that name this port, or one that the Service lacks. Faulty ones come first. */
  readonly routes: readonly (RouteIn & { readonly way?: TrafficPath })[]
  readonly forward: Forward
  /** What DNS returns for a headless Service: the ready addresses, whatever their ports. */
  readonly addresses: readonly string[]
}

/** A model for each port, or one for a Service that has none or is only a name. */
export function portModels(facts: ServiceFacts): PortModel[] {
  const { service, reader } = facts
  const { type, ports = [] } = service.spec ?? {}
  const access = new ServiceAccess(service, reader, facts.unenforced)
  const selected = selectedPods(service, reader)
  const pods = selected.map(({ pod }) => pod)
  const allRoutes = routesTo(facts)
  const published = isHeadless(service) ? backendsOf(service, undefined, reader).all : []
  const addresses = published.flatMap(({ ready, address }) => (ready ? address : []))
  const isName = type === 'ExternalName'

  return (ports.length > 0 && !isName ? ports : [undefined]).map((port, index): PortModel => {
    const traffic = new PortTraffic(facts, access, port)
    const rules = isHeadless(service) ? undefined : rulesFault(facts, traffic)
    const inside = traffic.fromPods()
    const outsideFault = (way: TrafficPath): Fault | undefined =>
      policyFault(way, traffic, way.denied?.from === traffic.outside ? 'outside clients' : 'the forwarding node') ??
      localFault('externalTrafficPolicy', way)
    const byNodePort = port?.nodePort ? traffic.byNodePort() : undefined
    const byBalancer = type === 'LoadBalancer' ? traffic.byLoadBalancer() : undefined
    const routes = allRoutes
      .filter((route) => isName || !route.port || route.port === port)
      .map((route): PortModel['routes'][number] => {
        if (route.fault || !route.proxy?.running || isName) return route
        const way = traffic.fromProxy(access.peers.of(route.proxy.running))
        return {
          ...route,
          way,
          fault: policyFault(way, traffic, `the proxy of ${route.object.kind} ${route.object.metadata.name}`),
        }
      })
    return {
      port,
      index,
      traffic,
      rows: isName ? [] : endpointRows(facts, traffic, selected),
      fromPods: { way: inside, fault: rules ?? localFault('internalTrafficPolicy', inside) },
      policy: policyFault(inside, traffic),
      nodePort: byNodePort && { way: byNodePort, fault: rules ?? outsideFault(byNodePort) },
      loadBalancer: byBalancer && { way: byBalancer, fault: balancerFault(facts, traffic) ?? outsideFault(byBalancer) },
      routes: routes.sort((a, b) => Number(!a.fault) - Number(!b.fault)),
      addresses,
      forward: forwardOf(service, traffic, pods),
    }
  })
}
