import { counted } from '../../../api/client/loop/wording.ts'
import type { DaemonSet, Node } from '../../../api/generated/types.ts'
import { objectKeyOf, type OwnDecision } from '../../../api/machinery/component-record.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import { nodeMisses } from '../../../api/machinery/selector-misses.ts'
import { taintText } from '../../../api/machinery/taints.ts'
import { daemonFits } from '../../../api/workloads/daemon-set/daemon-pods.ts'
import { blockerOn, updateLimitOf } from '../../../api/workloads/daemon-set/hold.ts'
import type { DaemonCounts } from '../../../api/workloads/daemon-set/plan.ts'
import { unavailabilityText } from '../framework/unavailability-text.ts'
import type { NodeLedger } from './node-ledger.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'

const nodesNamedMax = 20

/** One decision for each obstacle that keeps the DaemonSet's pods off some nodes. */
export function skipsNodes(set: DaemonSet, nodes: readonly Node[]): OwnDecision[] {
  const skipped = new Map<Prose, Node[]>()
  for (const node of nodes) {
    const obstacle = obstacleText(set, node)
    if (obstacle && !skipped.get(obstacle)?.push(node)) skipped.set(obstacle, [node])
  }
  return [...skipped].map(([obstacle, group]) => ({
    type: 'waits',
    object: objectKeyOf('DaemonSet', set),
    saw: prose`on ${proseList(group.map(({ metadata }) => code(metadata.name)))}, ${obstacle}`,
    action: prose`creates no pod on ${group.length > 1 ? `${group.length} nodes` : code(group[0]!.metadata.name)}`,
    awaits: group.length > nodesNamedMax ? ['Node//*'] : group.map((node) => objectKeyOf('Node', node)),
  }))
}

export function obstacleText(set: DaemonSet, node: Node): Prose | undefined {
  const { obstacle } = daemonFits(set, node)
  if (obstacle === undefined || obstacle === 'nodeName') return undefined
  if (obstacle !== 'labels') return prose`the pod would not tolerate the taint ${code(taintText(obstacle))}`
  const labels = nodeMisses(set.spec?.template.spec, node).selector.map(({ wanted }) => wanted)
  return labels.length > 0
    ? prose`the label ${proseList(labels.map(code))} that the ${code('nodeSelector')} requires is missing`
    : 'the node affinity does not match'
}

/** For the OnDelete strategy. Undefined if no old pod is left. */
export function keepsOldPods(set: DaemonSet, { current, updated }: DaemonCounts): OwnDecision | undefined {
  if (updated >= current) return undefined
  return {
    type: 'keeps',
    object: objectKeyOf('DaemonSet', set),
    saw: 'the update strategy is OnDelete',
    action: `keeps ${counted(current - updated, 'old pod')}, and replaces only the pods that you delete`,
  }
}

/** For a step of a rolling update that replaces no pod. Undefined if no old pod is waiting for its turn. */
export function waitsForPod(set: DaemonSet, ledger: NodeLedger, now: number): OwnDecision | undefined {
  const { desired, current, updated } = ledger.counts(now)
  const limit = updateLimitOf(set, desired)
  const isAnyWaiting = limit.field === 'maxSurge' ? updated < current : ledger.hasOutdated
  if (!isAnyWaiting) return undefined
  for (const here of ledger.unsettledPods()) {
    const blocker = blockerOn(set, here, limit, now)
    if (!blocker) continue
    const { pod, state } = blocker
    const { minReadySeconds = 0 } = set.spec!
    const node = pod.spec?.nodeName
    return {
      type: 'waits',
      object: objectKeyOf('DaemonSet', set),
      saw: prose`${unavailabilityText(pod, state, minReadySeconds)}, and ${code(limit.field)} is ${limit.pods}`,
      action:
        state === 'warming-up'
          ? prose`waits until the new pod has been Ready for ${minReadySeconds} s (${code('minReadySeconds')})`
          : 'waits before it updates the next pod',
      awaits: [objectKeyOf('Pod', pod)],
      values: { type: 'daemon-set-held', pod: pod.metadata.name, node, state, minReadySeconds, limit },
    }
  }
  return undefined
}
