import type { Service } from '../../api/generated/types.ts'
import type { CatalogueEntry } from '../shared/addon.ts'
import manifest from './manifest.yaml?raw'

export const loadBalancerEntry: CatalogueEntry = {
  title: 'LoadBalancer addresses',
  summary: 'MetalLB gives LoadBalancer Services an external IP that nodes and pods reach.',
  manifests: [{ yaml: manifest }],
  unavailable: ({ cloud }) => (cloud ? "This lab's cloud provides load balancers." : undefined),
  async cleanUp(client) {
    const annotation = 'metallb.io/ip-allocated-from-pool'
    for (const service of await client.list<Service>('v1', 'Service'))
      if (service.metadata.annotations?.[annotation])
        await client.patchStatus(service, {
          status: { loadBalancer: { ingress: null } },
          metadata: { annotations: { [annotation]: null } },
        })
  },
}
