import type { DaemonSet, Node, Pod } from '../../../main/api/generated/types.ts'
import { isPodActive } from '../../../main/api/machinery/pod.ts'
import { missText, nodeMisses } from '../../../main/api/machinery/selector-misses.ts'
import { taintText } from '../../../main/api/machinery/taints.ts'
import { daemonFits, podsByNode, type DaemonFit } from '../../../main/api/workloads/daemon-set/daemon-pods.ts'
import { nodeReference } from '../../../main/explain/objects/object.ts'
import { listText } from '../../dashboards/picture/words.ts'
import type { FieldPath } from '../../../main/explain/objects/field-path.ts'
import { counted } from '../../../main/text/number.ts'
import type { Candidate } from './candidate.ts'

export interface DaemonNode extends Candidate {
  readonly pods: readonly Pod[]
  /** The DaemonSet's field that keeps new pods from the node. */
  readonly path: FieldPath | undefined
}

interface Obstacle {
  readonly reason: string
  readonly path: FieldPath
}

const podSpec = ['spec', 'template', 'spec']
const requiredAffinity = [...podSpec, 'affinity', 'nodeAffinity', 'requiredDuringSchedulingIgnoredDuringExecution']

/** Each node with its daemon pods, or with what keeps them away. `pods` are the DaemonSet's own. */
export function daemonSetNodes(set: DaemonSet, nodes: readonly Node[], pods: readonly Pod[]): DaemonNode[] {
  const byNode = podsByNode(pods)
  return nodes.map((node): DaemonNode => {
    const { name } = node.metadata
    const here = byNode.get(name) ?? []
    const fit = daemonFits(set, node)
    const obstacle = obstacleOf(fit, set, node)
    const common = { reference: nodeReference(name), pods: here, path: obstacle?.path }
    const active = here.filter(isPodActive)
    if (obstacle && fit.stay && active.length > 0) {
      const reason = `${obstacle.reason} Its pod stays, but would not be replaced.`
      return { ...common, outcome: 'chosen', result: 'Keeps its pod', reason }
    }
    if (obstacle) return { ...common, outcome: 'rejected', result: 'Skipped', reason: obstacle.reason }
    if (active.some(({ spec }) => spec?.nodeName))
      return {
        ...common,
        outcome: 'chosen',
        result: 'Has a pod',
        reason: 'No selector, affinity or taint excludes it.',
      }
    return { ...common, outcome: 'held', result: 'Waiting', reason: waitReason(here, active) }
  })
}

/** How many nodes have a pod, and why the others have none if they share one reason. */
export function placementText(nodes: readonly DaemonNode[]): string {
  if (nodes.length === 0) return 'No node is known.'
  const others = nodes.filter(({ outcome }) => outcome !== 'chosen')
  const [first] = others
  if (!first) return `It has a pod on every node (${nodes.length}).`
  const placed = `It has a pod on ${nodes.length - others.length} of ${counted(nodes.length, 'node')}.`
  if (others.some(({ reason }) => reason !== first.reason))
    return `${placed} The table has the reason for each of the others.`
  const names = others.map(({ reference }) => reference.name)
  return `${placed} Not on ${listText(names, 2)}. ${first.reason}`
}

function waitReason(pods: readonly Pod[], active: readonly Pod[]): string {
  if (active.length > 0) return 'It is eligible, but the scheduler has not bound its pod.'
  if (pods.length > 0) return 'It is eligible. Its last pod has ended or is terminating, and will be replaced.'
  return 'It is eligible, but its pod has not been created.'
}

function obstacleOf({ obstacle }: DaemonFit, set: DaemonSet, node: Node): Obstacle | undefined {
  if (!obstacle) return undefined
  if (obstacle === 'labels') return labelObstacle(set, node)
  if (obstacle === 'nodeName')
    return { reason: `nodeName allows only ${set.spec?.template.spec?.nodeName}.`, path: [...podSpec, 'nodeName'] }
  return { reason: `The taint ${taintText(obstacle)} is not tolerated.`, path: [...podSpec, 'tolerations'] }
}

/** Names the first unmet requirement of each affinity term, since any one term would do. */
function labelObstacle(set: DaemonSet, node: Node): Obstacle {
  const { selector, terms } = nodeMisses(set.spec?.template.spec, node)
  if (selector[0])
    return {
      reason: `nodeSelector needs ${missText(selector[0])}.`,
      path: [...podSpec, 'nodeSelector', selector[0].key],
    }
  const unmet = terms.flatMap(([first]) => (first ? missText(first) : []))
  const reason = unmet.length > 0 ? `needs ${unmet.join(', or ')}` : 'has only empty terms, which match no node'
  return { reason: `Node affinity ${reason}.`, path: requiredAffinity }
}
