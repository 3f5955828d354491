import type { PersistentVolumeClaim, Pod } from '../../../api/generated/types.ts'
import { conditionOf } from '../../../api/machinery/conditions.ts'
import { isPodTerminal } from '../../../api/machinery/pod.ts'
import { formatTime } from '../../../api/machinery/time.ts'
import { mounts } from '../framework/claims-of-pods.ts'

const used = { status: 'False', reason: 'PodUsingPVC', message: 'A pod is currently referencing this PVC' }
const unused = { status: 'True', reason: 'NoPodsUsingPVC', message: 'No pods are currently referencing this PVC' }

/** The claim with its Unused condition updated, or undefined if that is up to date. Only bound claims have one. */
export function withUnusedCondition(
  claim: PersistentVolumeClaim,
  pods: readonly Pod[],
  now: number,
): PersistentVolumeClaim | undefined {
  const { phase, conditions = [] } = claim.status ?? {}
  const wanted = pods.some((pod) => !isPodTerminal(pod) && mounts(pod, claim)) ? used : unused
  if (phase !== 'Bound' || conditionOf(conditions, 'Unused')?.status === wanted.status) return undefined
  const others = conditions.filter(({ type }) => type !== 'Unused')
  const condition = { type: 'Unused', ...wanted, lastTransitionTime: formatTime(now) }
  return { ...claim, status: { ...claim.status, conditions: [...others, condition] } }
}
