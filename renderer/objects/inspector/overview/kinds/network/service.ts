import type { Endpoint, EndpointSlice, Service, ServicePort } from '../../../../../../main/api/generated/types.ts'
import type { ApiObject } from '../../../../../../main/explain/objects/object.ts'
import { judgeSelected, selectedPods, slicesOf } from '../../../../candidates/service-pods.ts'
import { facts, table } from '../../../../parts/section.ts'
import { inline, labelChips, lines, linkTo, words, type Value } from '../../../../parts/value.ts'
import { defineOverview, type Overview } from '../../overview.ts'
import { seconds } from '../../../../parts/sections/amounts.ts'
import { addressesOf, endpointState, portChips } from '../../sections/endpoints.ts'

function portValue({ name, port, targetPort = port, protocol = 'TCP', nodePort, appProtocol }: ServicePort): Value {
  return inline(
    `${port} → ${targetPort}`,
    words([protocol, name, appProtocol, nodePort && `node port ${nodePort}`].filter(Boolean).join(' · ')),
  )
}

/** kube-proxy uses a slice only for the Service's ports that it has. */
function stateIn({ spec }: Service, slice: EndpointSlice, { conditions }: Endpoint): Value {
  const ports = spec?.ports ?? []
  const lacking = ports.filter(
    ({ name = '', protocol = 'TCP' }) =>
      !slice.ports?.some((each) => (each.name ?? '') === name && (each.protocol ?? 'TCP') === protocol),
  )
  if (lacking.length === 0 || conditions?.ready === false) return endpointState(conditions)
  if (lacking.length === ports.length) return words('No port, so no traffic', 'pending')
  return words(`No traffic for port ${lacking.map(({ port }) => port).join(', ')}`, 'pending')
}

const podNotes: Overview['podNotes'] = (service, reader) =>
  new Map(
    selectedPods(service as Service, reader).flatMap((each) => {
      const { outcome, reason } = judgeSelected(service as Service, each)
      return outcome === 'held' ? [[each.pod.metadata.name, reason]] : []
    }),
  )

const declared = defineOverview<Service>('Service', (service, { reader, verdicts }) => {
  const { spec, status, metadata } = service
  const slices = slicesOf(service, reader) ?? []
  return [
    facts('', service, {
      Type: 'spec.type',
      'Cluster IP': [
        'spec.clusterIP',
        spec?.clusterIP === 'None' ? words('None (headless)') : (lines(spec?.clusterIPs) ?? spec?.clusterIP),
      ],
      'Load balancer': [
        'status.loadBalancer',
        spec?.type === 'LoadBalancer' ? (addressesOf(status?.loadBalancer) ?? words('Pending')) : undefined,
      ],
      'External IPs': 'spec.externalIPs',
      'External name': 'spec.externalName',
      'DNS name': ['', `${metadata.name}.${metadata.namespace}.svc`],
      Ports: ['spec.ports', lines(spec?.ports?.map(portValue))],
      Selector: ['spec.selector', labelChips(spec?.selector) ?? words('None')],
    }),
    table('Endpoints', slices as readonly (ApiObject & EndpointSlice)[], {
      Slice: ['', (slice) => lines([inline(linkTo(slice), words(slice.addressType)), portChips(slice.ports)])],
      Addresses: [
        '',
        (slice) =>
          lines(
            slice.endpoints?.map((each) =>
              inline(...each.addresses, verdicts ? stateIn(service, slice, each) : endpointState(each.conditions)),
            ),
          ) ?? words('None'),
      ],
    }),
    facts(
      'Routing',
      spec,
      {
        'Session affinity': 'sessionAffinity',
        'Affinity timeout': [
          'sessionAffinityConfig.clientIP.timeoutSeconds',
          seconds(spec?.sessionAffinityConfig?.clientIP?.timeoutSeconds),
        ],
        'Internal traffic': 'internalTrafficPolicy',
        'External traffic': 'externalTrafficPolicy',
        Distribution: 'trafficDistribution',
        'Publish not ready': 'publishNotReadyAddresses',
        'IP families': 'ipFamilies',
        'IP family policy': 'ipFamilyPolicy',
        'Health check port': 'healthCheckNodePort',
        'Load balancer class': 'loadBalancerClass',
        'Source ranges': 'loadBalancerSourceRanges',
      },
      { field: 'spec' },
    ),
  ]
})

export const overview: Overview = { ...declared, podNotes }
