import type { ApiClient } from '../../api/client/contract.ts'
import type { Service, ServicePort } from '../../api/generated/types.ts'
import { serviceKind } from '../../api/kinds/core/service.ts'
import { canonicalJson } from '../../api/machinery/hash.ts'
import { gatewayGroup, type Listener } from '../shared/gateway/kinds.ts'
import type { ResolvedGateway } from '../shared/gateway/resolve-gateway.ts'

/** The label on a Gateway's Service that holds the Gateway's UID. */
const ownerLabel = 'orrery.example/gateway-uid'
const firstTargetPort = 10_000

const portName = ({ protocol, port }: Listener): string => `${protocol.toLowerCase()}-${port}`

export function targetPortOf(service: Service | undefined, listener: Listener): number | undefined {
  const port = service?.spec?.ports?.find(({ name }) => name === portName(listener))?.targetPort
  return typeof port === 'number' ? port : undefined
}

/** Gives each served Gateway a Service, and deletes the others. Returns the Services by Gateway UID. */
export async function syncServices(
  client: ApiClient,
  namespace: string,
  existing: readonly Service[],
  gateways: readonly ResolvedGateway[],
): Promise<Map<string, Service>> {
  const unused = new Set(existing.filter(({ metadata }) => metadata.labels?.[ownerLabel]))
  const taken = new Set(
    [...unused].flatMap(({ spec }) => (spec?.ports ?? []).map(({ targetPort }) => Number(targetPort))),
  )
  const services = new Map<string, Service>()
  for (const resolved of gateways.filter(({ isServed }) => isServed)) {
    const uid = resolved.gateway.metadata.uid!
    const service = [...unused].find(({ metadata }) => metadata.labels![ownerLabel] === uid)
    if (service) unused.delete(service)
    const wanted = serviceFor(resolved, namespace, service, portsFor(resolved, service, taken))
    if (!service) services.set(uid, await client.create(serviceKind, wanted))
    else if (canonicalJson(wanted) === canonicalJson(service)) services.set(uid, service)
    else services.set(uid, await client.update(serviceKind, wanted))
  }
  for (const { metadata } of unused) await client.delete(serviceKind, metadata.name, metadata.namespace)
  return services
}

/** Existing ports are kept, with their node ports. */
function portsFor({ listeners }: ResolvedGateway, service: Service | undefined, taken: Set<number>): ServicePort[] {
  const accepted = listeners.filter(({ refused }) => !refused)
  return [...new Map(accepted.map(({ listener }) => [portName(listener), listener.port]))].map(([name, port]) => {
    const existing = service?.spec?.ports?.find((each) => each.name === name && each.port === port)
    if (existing) return existing
    let targetPort = firstTargetPort
    while (taken.has(targetPort)) targetPort++
    taken.add(targetPort)
    return { name, port, targetPort }
  })
}

/** What users have changed in the Service, such as its type, is kept. */
function serviceFor(
  { gateway }: ResolvedGateway,
  namespace: string,
  old: Service | undefined,
  ports: ServicePort[],
): Service {
  const { name, uid = '' } = gateway.metadata
  const { labels, annotations } = gateway.spec.infrastructure ?? {}
  const shortName = name.slice(0, 48).replace(/\W+$/, '')
  const base: Service = old ?? {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: `gw-${shortName.replaceAll('.', '-')}-${uid.slice(0, 8)}`, namespace },
    spec: { type: 'NodePort', selector: { app: 'gateway-controller' } },
  }
  const metadata = {
    ...base.metadata,
    labels: { ...base.metadata.labels, ...labels, [ownerLabel]: uid, [`${gatewayGroup}/gateway-name`]: shortName },
    ...(Object.keys(annotations ?? {}).length > 0 && { annotations: { ...base.metadata.annotations, ...annotations } }),
  }
  return { ...base, metadata, spec: { ...base.spec, ports } }
}
