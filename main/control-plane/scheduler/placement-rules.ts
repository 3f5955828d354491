/** The rules that narrowed or swayed the choice of a node, in a story's words. */
import type { Node, Pod, WeightedPodAffinityTerm } from '../../api/generated/types.ts'
import { formatLabelSelector } from '../../api/machinery/labels.ts'
import { matchesNodeSelectorTerm } from '../../api/machinery/node-selector.ts'
import { controllerOf } from '../../api/machinery/object.ts'
import { proseList } from '../../api/machinery/prose-list.ts'
import { taintText, untoleratedTaint } from '../../api/machinery/taints.ts'
import { code, joined, prose, type Prose } from '../../text/marked-text.ts'
import type { Selection } from './cycle.ts'
import { filterRejections } from './framework/diagnosis.ts'
import type { NodeInfo } from './framework/node-info.ts'
import type { PodInfo } from './framework/pod-info.ts'
import { isKeptOffControlPlane, nodesText, obstacleText, type NodeOf } from './obstacles.ts'
import { domainText } from './plugins/contrast.ts'

const obstaclesMax = 2

/** What the pod prefers, by score plugin. `worse` are the nodes that the plugin ranks below the chosen one. */
const preferences: Readonly<Record<string, (pod: Pod, chosen: Node, worse: readonly Node[]) => Prose[]>> = {
  NodeAffinity: ({ spec }, chosen) =>
    (spec?.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [])
      .filter(({ preference }) => matchesNodeSelectorTerm(preference, chosen))
      .flatMap(({ preference }) => preference.matchExpressions ?? [])
      .map(
        ({ key, operator, values }) =>
          prose`a node that matches ${code(values ? `${key} ${operator} (${values.join(', ')})` : `${key} ${operator}`)} (node affinity)`,
      ),
  InterPodAffinity({ spec }) {
    const { podAffinity, podAntiAffinity } = spec?.affinity ?? {}
    const texts = (having: string, rule: string, terms: readonly WeightedPodAffinityTerm[] = []): Prose[] =>
      terms.map(
        ({ podAffinityTerm: { topologyKey, labelSelector } }) =>
          prose`a ${domainText(topologyKey)} ${having} pods labelled ${code(formatLabelSelector(labelSelector))} (${rule})`,
      )
    return [
      ...texts('with', 'pod affinity', podAffinity?.preferredDuringSchedulingIgnoredDuringExecution),
      ...texts('without', 'anti-affinity', podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution),
    ]
  },
  PodTopologySpread: ({ spec }) =>
    (spec?.topologySpreadConstraints ?? [])
      .filter(({ whenUnsatisfiable }) => whenUnsatisfiable === 'ScheduleAnyway')
      .map(({ topologyKey }) => `the ${domainText(topologyKey)} with the fewest matching pods (topology spread)`),
  TaintToleration: ({ spec }, _, worse) =>
    worse
      .flatMap((node) => untoleratedTaint(node.spec?.taints, spec?.tolerations, ['PreferNoSchedule']) ?? [])
      .map((taint) => prose`a node without the taint ${code(taintText(taint))}`),
}

/** The filters' part of `placementRules`. */
export function ruledOut(info: PodInfo, { nodeToStatus, state }: Selection, nodeOf: NodeOf): Prose | undefined {
  const isUsual = (node: NodeInfo | undefined): boolean => !node || isKeptOffControlPlane(info, node)
  const byNode = new Map([...nodeToStatus.byNode].filter(([name]) => !isUsual(nodeOf(name))))
  if (byNode.size === 0) return undefined
  const rejections = filterRejections({ ...nodeToStatus, byNode }, 0)
  const obstacles = rejections.slice(0, obstaclesMax).map((each) => {
    const nodes = (each.nodes ?? []).flatMap((name) => nodeOf(name) ?? [])
    return prose`${nodesText(each, 'or')}, because ${obstacleText(info, state, each, nodes)}`
  })
  return prose`cannot be placed on ${joined(obstacles, '. It cannot be placed on ')}`
}

function preferred({ pod }: PodInfo, { node, feasible, scores }: Selection, chosen: Node): Prose | undefined {
  const at = feasible.findIndex(({ name }) => name === node)
  const wishes = scores.flatMap(({ plugin, normalized }) => {
    const worse = feasible.filter((_, index) => normalized[index]! < normalized[at]!).map((each) => each.node)
    return (worse.length > 0 && preferences[plugin]?.(pod, chosen, worse)) || []
  })
  if (wishes.length === 0) return undefined
  return prose`prefers ${proseList([...new Set(wishes)], obstaclesMax)}, which raises the score of ${code(node)}`
}

/** The chosen node passed the filters, so the pod tolerates each of these. */
function tolerated({ metadata, spec }: Node): Prose | undefined {
  const taints = spec?.taints?.filter(({ effect }) => effect !== 'PreferNoSchedule').map(taintText)
  return taints?.length
    ? prose`tolerates the taint ${proseList(taints.map(code), obstaclesMax)} on ${code(metadata.name)}`
    : undefined
}

/** Words the rules as marked text that follows the pod's name. Undefined for an ordinary pod, which has to be cheap. */
export function placementRules(info: PodInfo, selection: Selection, nodeOf: NodeOf): Prose | undefined {
  const { pod } = info
  const chosen = nodeOf(selection.node)?.node
  // A DaemonSet's controller has chosen the node.
  if (!chosen || controllerOf(pod)?.kind === 'DaemonSet') return undefined
  const mayPrefer =
    pod.spec?.affinity ??
    pod.spec?.topologySpreadConstraints ??
    selection.scores.some(({ plugin, raw }) => plugin === 'TaintToleration' && Math.max(...raw) > 0)
  const clauses = [
    ruledOut(info, selection, nodeOf),
    tolerated(chosen),
    mayPrefer ? preferred(info, selection, chosen) : undefined,
  ].filter((each) => each !== undefined)
  return clauses.length > 0 ? joined(clauses, '. It ') : undefined
}
