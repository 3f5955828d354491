import type { ApiClient } from '../../api/client/contract.ts'
import type { Service, ServicePort } from '../../api/generated/types.ts'
import { serviceKind } from '../../api/kinds/core/service/service.ts'
import { canonicalJson } from '../../api/machinery/hash.ts'
import { isForbidden, isInvalid } from '../../api/machinery/status-error.ts'
import type { DataPlaneState } from '../shared/gateway/implementation.ts'
import { gatewayGroup, type Listener } from '../shared/gateway/kinds.ts'
import type { ResolvedGateway } from '../shared/gateway/resolve-gateway.ts'

/** The label on a Gateway's Service that holds the Gateway's UID. */
const ownerLabel = 'orrery.example/gateway-uid'
/** Lists the keys that came from `spec.infrastructure`, so that they can be removed again. */
const copiedAnnotation = 'orrery.example/infrastructure-keys'
const firstTargetPort = 10_000

interface Exposure extends DataPlaneState {
  readonly service: Service | undefined
}

const portName = ({ protocol, port }: Listener): string => `${protocol.toLowerCase()}-${port}`

export function targetPortOf(service: Service | undefined, listener: Listener): number | undefined {
  const port = service?.spec?.ports?.find(({ name }) => name === portName(listener))?.targetPort
  return typeof port === 'number' ? port : undefined
}

/** Gives each served Gateway a Service, and deletes the others. The result is by Gateway UID. */
export async function syncServices(
  client: ApiClient,
  namespace: string,
  existing: readonly Service[],
  gateways: readonly ResolvedGateway[],
): Promise<Map<string, Exposure>> {
  const unused = new Set(existing.filter(({ metadata }) => metadata.labels?.[ownerLabel]))
  const taken = new Set(
    [...unused].flatMap(({ spec }) => (spec?.ports ?? []).map(({ targetPort }) => Number(targetPort))),
  )
  const services = new Map<string, Exposure>()
  for (const resolved of gateways.filter(({ isServed }) => isServed)) {
    const uid = resolved.gateway.metadata.uid!
    const service = [...unused].find(({ metadata }) => metadata.labels![ownerLabel] === uid)
    if (service) unused.delete(service)
    const wanted = serviceFor(resolved, namespace, service, portsFor(resolved, service, taken))
    services.set(uid, await write(client, service, wanted))
  }
  for (const { metadata } of unused) await client.delete(serviceKind, metadata.name, metadata.namespace)
  return services
}

/** A Service that the API server refuses must not hold up the other Gateways. */
async function write(client: ApiClient, old: Service | undefined, wanted: Service): Promise<Exposure> {
  const at = (service: Service | undefined): Exposure => ({
    service,
    addresses: service ? [{ type: 'IPAddress', value: service.spec!.clusterIP }] : [],
  })
  if (old && canonicalJson(wanted) === canonicalJson(old)) return at(old)
  try {
    return at(await (old ? client.update(serviceKind, wanted) : client.create(serviceKind, wanted)))
  } catch (error) {
    if (!isInvalid(error) && !isForbidden(error)) throw error
    return { ...at(old), problem: { reason: 'NoResources', message: error.message } }
  }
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
  const stale = [copiedAnnotation, ...(base.metadata.annotations?.[copiedAnnotation]?.split(',') ?? [])]
  const kept = (map: Record<string, string> = {}): Record<string, string> =>
    Object.fromEntries(Object.entries(map).filter(([key]) => !stale.includes(key)))
  const copied = Object.keys({ ...labels, ...annotations }).join()
  const all = { ...kept(base.metadata.annotations), ...annotations, ...(copied && { [copiedAnnotation]: copied }) }
  const metadata = {
    ...base.metadata,
    labels: {
      ...kept(base.metadata.labels),
      ...labels,
      [ownerLabel]: uid,
      [`${gatewayGroup}/gateway-name`]: shortName,
    },
    annotations: Object.keys(all).length > 0 ? all : undefined,
  }
  return { ...base, metadata, spec: { ...base.spec, ports } }
}
