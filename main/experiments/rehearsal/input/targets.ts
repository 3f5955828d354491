import type { RehearsalObject } from '../../../../preload/contract/rehearsal.ts'
import type { TrafficTarget } from '../../../../preload/contract/traffic.ts'
import type { Service, ServicePort } from '../../../api/generated/types.ts'
import { httpRank, isForMonitoring, isForPeers } from '../../../explain/objects/relations/service-ports.ts'
import { idOf, listOf } from './objects.ts'
import { backendsOf, isHttpRoute, isIngress } from '../../../explain/objects/relations/routes.ts'
import { containerOnPort, runningContainersOf, type Workload } from './workloads.ts'

/** One stream of requests. */
export interface Target extends TrafficTarget {
  readonly url: string
  readonly host: string
  readonly path: string
  readonly service: string
  readonly port: ServicePort
  /** The keys of the workloads behind it. */
  readonly workloads: readonly string[]
}

export const targetPortOf = ({ port, targetPort }: ServicePort): number | string => targetPort || port

/** A pod is an endpoint of a named target port only if it declares that name. */
export const resolves = (spec: Workload['spec'], port: ServicePort): boolean =>
  typeof targetPortOf(port) === 'number' ||
  runningContainersOf(spec)
    .flatMap(({ ports }) => listOf(ports))
    .some(({ name, protocol }) => name === port.targetPort && (protocol || 'TCP') === (port.protocol || 'TCP'))

/** A target for each HTTP Service and container behind it, and for each route and Service behind it. */
export function targetsOf(
  objects: readonly RehearsalObject[],
  namespace: string,
  workloads: readonly Workload[],
): Target[] {
  const services = [...new Set(workloads.flatMap((workload) => workload.services))]
  const behind = (service: Service): Workload[] => workloads.filter((each) => each.services.includes(service))
  const targets = new Map<string, Target>()
  for (const route of objects.filter((object) => isIngress(object) || isHttpRoute(object))) {
    const id = idOf(route, namespace)
    for (const backend of backendsOf(route, namespace)) {
      const service = services.find(
        (each) => each.metadata.name === backend.service && behind(each)[0]!.id.namespace === id.namespace,
      )
      const port = listOf(service?.spec?.ports).find(({ name, port }) => port === backend.port || name === backend.port)
      const key = `${id.namespace}/${id.kind}/${id.name}/${backend.service}/${port?.port}`
      if (!service || !port || backend.namespace !== id.namespace || targets.has(key)) continue
      const { host, path } = backend
      targets.set(key, {
        ...(id as TrafficTarget),
        url: `http://${host}${path}`,
        host,
        path,
        service: service.metadata.name,
        port,
        workloads: behind(service).map(({ key }) => key),
      })
    }
  }
  const routed = new Set([...targets.values()].map(({ port }) => port))
  const direct = services.flatMap((service) => {
    if (isForPeers(service)) return []
    const [first] = behind(service) as [Workload]
    const rank = (port: ServicePort): number =>
      routed.has(port) ? 3 : isForMonitoring(service, port, first.id.name) ? 0 : httpRank(port)
    const ports = listOf(service.spec?.ports)
      .filter((port) => rank(port) > 0 && behind(service).some(({ spec }) => resolves(spec, port)))
      .sort((a, b) => rank(b) - rank(a))
    const servers = ports.map((port) => containerOnPort(first.spec, targetPortOf(port)))
    const { name } = service.metadata
    const host = `${name}.${first.id.namespace}`
    return ports
      .filter(
        (port, index) => index === 0 || (rank(port) > 1 && servers[index] && servers.indexOf(servers[index]) === index),
      )
      .map((port): Target => ({
        kind: 'Service',
        namespace: first.id.namespace,
        name,
        url: `http://${host}:${port.port}/`,
        host,
        path: '/',
        service: name,
        port,
        workloads: behind(service).map(({ key }) => key),
      }))
  })
  // Clients use the virtual IP where a workload has one.
  const isHeadless = (target: Target): boolean =>
    services.some(({ spec }) => spec?.clusterIP === 'None' && listOf(spec.ports).includes(target.port))
  const isRedundant = (target: Target): boolean =>
    isHeadless(target) && direct.some((other) => !isHeadless(other) && other.workloads[0] === target.workloads[0])
  return [...direct.filter((target) => !isRedundant(target)), ...targets.values()]
}
