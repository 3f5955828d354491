import type { ClusterNode } from '../nodes/cluster-node.ts'
import type { StartingCluster } from './starting-cluster.ts'

/** A process with a bad flag exists for a moment before it exits. */
const uptimeMinMs = 1_000

/**
 * The first scheduler or controller manager that is running on no node. A reopened lab's nodes are Ready even without
 * them.
 */
export function missingManager({ nodes, options }: StartingCluster): string | undefined {
  const controlPlanes = [...nodes.values()].filter(({ spec }) => spec.role === 'control-plane')
  return [
    'kube-controller-manager',
    'kube-scheduler',
    ...(options.spec.cloud ? ['cloud-controller-manager'] : []),
  ].find((component) => !controlPlanes.some((node) => isRunning(node, component)))
}

/** A component counts as running once it has read its Lease, which the previous run's leader may still hold. */
function isRunning({ machine }: ClusterNode, component: string): boolean {
  const process = machine.process(component)
  if (!process) return false
  const election = process.view('leader-election')
  return election ? election.lease !== null : machine.kernel.now() - process.startedAt >= uptimeMinMs
}
