import { counted } from '../../../api/client/loop/wording.ts'
import type { DaemonSet, Node, Pod } from '../../../api/generated/types.ts'
import { formatSelector, selectorFromSet } from '../../../api/machinery/labels.ts'
import { isPodTerminal } from '../../../api/machinery/pod.ts'
import { daemonFits } from '../../../api/workloads/daemon-set/daemon-pods.ts'
import { updateBudget, type DaemonCounts } from '../../../api/workloads/daemon-set/plan.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import { obstacleText } from './decisions.ts'

export function coverageReason(set: DaemonSet, { desired, current }: DaemonCounts): Prose {
  const labels = formatSelector(selectorFromSet(set.spec?.template.spec?.nodeSelector))
  const scope = labels && prose` (its ${code('nodeSelector')} requires the label ${code(labels)})`
  return prose`DaemonSet ${code(set.metadata.name)} needs a pod on ${counted(desired, 'node')}${scope} ${current < desired ? 'but' : 'and'} has ${current || 'none'}`
}

/** Outside a rolling update's step. `node` is the pod's, if that exists. */
export function removalReason(set: DaemonSet, pod: Pod, node: Node | undefined): Prose {
  if (!node) return 'the pod’s node no longer exists'
  if (!daemonFits(set, node).stay)
    return prose`on ${code(node.metadata.name)}, ${obstacleText(set, node) ?? 'the pod may no longer run'}`
  if (isPodTerminal(pod)) return prose`the pod on ${code(node.metadata.name)} has the phase ${pod.status?.phase}`
  return prose`node ${code(node.metadata.name)} has another pod of the DaemonSet`
}

export function updateReason(set: DaemonSet, { desired, updated, available }: DaemonCounts): Prose {
  const { surge, unavailable } = updateBudget(set, desired)
  const limit = surge > 0 ? prose`${code('maxSurge')} is ${surge}` : prose`${code('maxUnavailable')} is ${unavailable}`
  return prose`${limit}, with ${updated} of ${counted(desired, 'pod')} updated and ${available} available`
}
