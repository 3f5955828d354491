import type { Snapshot } from '../diagnosis/snapshot.ts'
import { ClusterState } from './base/cluster-state.ts'
import type { HintedCluster } from './hinted-cluster.ts'

export function clusterStateOf(cluster: HintedCluster, snapshot: Snapshot): ClusterState {
  const machines = [...cluster.nodes.values()].map(({ spec }) => ({
    name: spec.name,
    address: spec.address,
    isControlPlane: spec.role === 'control-plane',
  }))
  return new ClusterState(snapshot, cluster.load.objects.release, machines, cluster.options.spec.clusterDomain)
}
