import type { Node, Pod, ReplicaSet } from '../../../api/generated/types.ts'
import { matchesRequiredNodeAffinity } from '../../../api/machinery/node-selector.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { schedulingEffects, untoleratedTaint } from '../../../api/machinery/taints.ts'
import { violationsOf } from '../../../control-plane/apiserver/admission/pod-security/evaluate.ts'
import { checkedOf } from '../../../control-plane/apiserver/admission/pod-security/pod-check.ts'
import { policyOf } from '../../../api/kinds/core/cluster/pod-security-labels.ts'
import { describe, type Objects } from './objects.ts'

/** Admission and scheduling judge only new pods, so a running pod can outlive a change to its namespace or node. */
export function blockedReplacement(
  pod: Pod,
  workload: KubeObject,
  changed: KubeObject,
  before: KubeObject | undefined,
  objects: Objects,
): string | undefined {
  const { metadata, spec } = (workload as ReplicaSet).spec?.template ?? {}
  const {
    kind,
    metadata: { name },
  } = changed
  if (kind === 'Namespace' && name === pod.metadata.namespace) {
    const violation = (namespace: KubeObject | undefined): string | undefined =>
      violationsOf(checkedOf({ metadata, spec }), policyOf(namespace?.metadata.labels ?? {}).policy.enforce)[0]?.reason
    const reason = violation(before) ? undefined : violation(changed)
    return (
      reason && `${describe(workload)} could not replace its pods, because Pod Security now refuses them: ${reason}.`
    )
  }
  // A DaemonSet is meant to follow its nodes, and a pod with a nodeName is not scheduled.
  if (kind !== 'Node' || name !== pod.spec?.nodeName || workload.kind === 'DaemonSet' || spec?.nodeName)
    return undefined
  const next = { ...pod, spec }
  if (!before || !fits(next, before as Node) || objects.list<Node>('', 'nodes').some((node) => fits(next, node)))
    return undefined
  return `${describe(workload)} could not replace its pods, because no node's labels and taints allow them any more.`
}

/** Leaves out the taints of a cordon or an outage, which pass. */
export function fits(pod: Pod, node: Node): boolean {
  const taints = node.spec?.taints?.filter(({ key }) => !key.startsWith('node.kubernetes.io/'))
  return matchesRequiredNodeAffinity(pod, node) && !untoleratedTaint(taints, pod.spec?.tolerations, schedulingEffects)
}
