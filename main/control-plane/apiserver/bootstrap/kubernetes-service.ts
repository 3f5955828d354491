import type { Endpoints, EndpointSlice, Service } from '../../../api/generated/types.ts'
import { endpointsKind } from '../../../api/kinds/core/service/endpoints.ts'
import { serviceKind } from '../../../api/kinds/core/service/service.ts'
import { endpointSliceKind } from '../../../api/kinds/discovery/endpoint-slice.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { semanticEqual } from '../../../api/machinery/equality.ts'
import { isInvalid } from '../../../api/machinery/status-error.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { OwnObjects } from './own-objects.ts'

const name = 'kubernetes'
const namespace = 'default'
const providerLabel = { component: 'apiserver', provider: 'kubernetes' }

/** The retry delay while another server is creating the Service. */
const retryMs = 20
const attemptsMax = 20

/**
 * Reconciles the `kubernetes` Service, through which pods reach the API servers. `clusterIp` is the first address of
 * the service range.
 */
export async function reconcileKubernetesService(
  process: Process,
  own: OwnObjects,
  clusterIp: string,
  port: number,
): Promise<void> {
  const service: Service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace, labels: { ...providerLabel } },
    spec: {
      ports: [{ name: 'https', port: 443, protocol: 'TCP', targetPort: port }],
      clusterIP: clusterIp,
      ipFamilyPolicy: 'SingleStack',
      sessionAffinity: 'None',
      type: 'ClusterIP',
    },
  }
  for (let attempt = 1; ; attempt++) {
    try {
      return await own.reconcile<Service>(serviceKind, service, () => undefined)
    } catch (error) {
      // Another server has already allocated the address, and its Service will reach this cache shortly.
      if (!isInvalid(error) || attempt === attemptsMax) throw error
      await process.clock.sleep(retryMs)
    }
  }
}

/** Points the `kubernetes` Service, which has no selector, at the API servers. `addresses` must be sorted. */
export async function reconcileKubernetesEndpoints(
  { journal }: Process,
  own: OwnObjects,
  addresses: readonly string[],
  port: number,
): Promise<void> {
  const subsets: NonNullable<Endpoints['subsets']> = [
    { addresses: addresses.map((ip) => ({ ip })), ports: [{ name: 'https', port, protocol: 'TCP' }] },
  ]
  const endpoints: EndpointSlice['endpoints'] = addresses.map((address) => ({
    addresses: [address],
    conditions: { ready: true },
  }))
  const ports: EndpointSlice['ports'] = [{ name: 'https', port, protocol: 'TCP' }]
  const known = own.get(endpointsKind as unknown as Kind, namespace, name) as Endpoints | undefined
  if (!semanticEqual(known?.subsets, subsets))
    journal.warningf(`Resetting endpoints for master service "${name}" to [${addresses.join(' ')}]`)
  await Promise.all([
    own.reconcile<Endpoints>(
      endpointsKind,
      {
        apiVersion: 'v1',
        kind: 'Endpoints',
        metadata: { name, namespace, labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' } },
        subsets,
      },
      (current) => (semanticEqual(current.subsets, subsets) ? undefined : { ...current, subsets }),
    ),
    own.reconcile<EndpointSlice>(
      endpointSliceKind,
      {
        apiVersion: 'discovery.k8s.io/v1',
        kind: 'EndpointSlice',
        metadata: { name, namespace, labels: { 'kubernetes.io/service-name': name } },
        addressType: 'IPv4',
        endpoints,
        ports,
      },
      (current) =>
        semanticEqual(current.endpoints, endpoints) && semanticEqual(current.ports, ports)
          ? undefined
          : { ...current, endpoints, ports },
    ),
  ])
}
