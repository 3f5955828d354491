import type { Endpoints } from '../../../../../../main/api/generated/types.ts'
import { table } from '../../../../parts/section.ts'
import { lines } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'
import { endpointState, portChips, targetLink } from '../../sections/endpoints.ts'

export const overview = defineOverview<Endpoints>('Endpoints', ({ subsets = [] }) => {
  const rows = subsets.flatMap(({ addresses = [], notReadyAddresses = [], ports }) =>
    [...addresses, ...notReadyAddresses].map((address, index) => ({
      ...address,
      ports,
      ready: index < addresses.length,
    })),
  )
  return [
    table(
      'Addresses',
      rows,
      {
        Address: ['addresses.ip', ({ ip, hostname, ready }) => lines([ip, hostname, endpointState({ ready })])],
        Ports: ['ports', ({ ports }) => portChips(ports)],
        Target: ['addresses.targetRef', ({ targetRef }) => targetLink(targetRef)],
      },
      { field: 'subsets', empty: 'None.' },
    ),
  ]
})
