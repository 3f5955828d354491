import type { Node, Pod, PodDisruptionBudget } from '../../../api/generated/types.ts'
import { objectKeyOf, type OwnDecision } from '../../../api/machinery/component-record.ts'
import type { NodeGroup } from '../cloud-api.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import { drainBlocker, utilizationOf } from './scale-down.ts'

const podObstacles: Readonly<Record<string, string>> = {
  NotEnoughPdb: 'has a PodDisruptionBudget that allows no eviction',
  NotSafeToEvictAnnotation: 'has the annotation `safe-to-evict=false`',
  NotReplicated: 'has no controller that would replace it',
  UnmovableKubeSystemPod: 'is a system pod without a PodDisruptionBudget',
  LocalStorageRequested: 'keeps data on the node (`emptyDir` or `hostPath`)',
}

/** Why a node is not removed, in a story's words. `reason` is one of upstream's unremovable reasons. */
export function keepsNode(
  reason: string,
  node: Node,
  group: NodeGroup,
  pods: readonly Pod[],
  budgets: readonly PodDisruptionBudget[],
): OwnDecision {
  const { name } = node.metadata
  const object = objectKeyOf('Node', node)
  const keeps = { type: 'keeps', action: prose`keeps node ${code(name)}` } as const
  const pod = pods.find((each) => drainBlocker(each, budgets) === reason)
  if (pod) {
    const saw = prose`${code(name)} is less than half used, but its Pod ${code(pod.metadata.name)} ${podObstacles[reason]}`
    return { ...keeps, object: objectKeyOf('Pod', pod), others: [object], saw }
  }
  const obstacles: Readonly<Record<string, Prose>> = {
    NodeGroupMinSizeReached: prose`node group ${code(group.name)} must keep its minimum size of ${group.min}`,
    ScaleDownDisabledAnnotation: prose`${code(name)} has the annotation ${code('scale-down-disabled=true')}`,
    NotUnderutilized: prose`pods request ${Math.round(100 * utilizationOf(node, pods))}% of node ${code(name)}, and only a node below 50% is removed`,
  }
  return {
    ...keeps,
    object,
    saw: obstacles[reason] ?? prose`the pods of ${code(name)} would not fit on the other nodes`,
  }
}
