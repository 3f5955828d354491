import type { EndpointSlice } from '../../../../../../main/api/generated/types.ts'
import { facts, table } from '../../../../parts/section.ts'
import { inline, lines, link, words } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'
import { endpointState, portChips, targetLink } from '../../sections/endpoints.ts'

export const overview = defineOverview<EndpointSlice>('EndpointSlice.discovery.k8s.io', (slice) => [
  facts('', slice, { 'Address type': 'addressType', Ports: ['ports', portChips(slice.ports)] }),
  table(
    'Endpoints',
    slice.endpoints,
    {
      Address: ['addresses', (each) => lines([lines(each.addresses), each.hostname, endpointState(each.conditions)])],
      Target: [
        'targetRef',
        (each) => lines([targetLink(each.targetRef), inline(link('Node', each.nodeName), words(each.zone))]),
      ],
    },
    { field: 'endpoints', empty: 'None.' },
  ),
])
