import type { Deployment } from '../../../main/api/generated/types.ts'
import { usePath } from '../../shared/api/collection.ts'
import { zoneOf } from '../../shared/api/node-zone.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useLab } from '../../shared/stores/lab.ts'
import type { ShopState } from './suggestions.ts'

/** The shop as it is now, whoever has changed it. Both answers are reactive. */
export function useShopState(): ShopState {
  const cluster = useCluster()
  const lab = useLab()
  const deployments = usePath(() => '/apis/apps/v1/namespaces/shop/deployments')
  const isOff = (machine: string): boolean => lab.machines.some(({ name, poweredOn }) => name === machine && !poweredOn)
  return {
    deployment: (name) =>
      deployments.items.value.find(({ metadata }) => metadata.name === name) as Deployment | undefined,
    isPoweredOff: (zone) => cluster.nodes.some((node) => zoneOf(node) === zone && isOff(node.metadata.name)),
  }
}
