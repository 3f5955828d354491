import type { NodeTrial, PodTrial } from '../../../preload/contract/topics/scheduler.ts'
import type { Node, Pod } from '../../api/generated/types.ts'
import { cordonTaint } from '../../api/machinery/node-fit.ts'
import { TrialView } from './cache/trial-view.ts'
import { Rotation, selectNode, type Selection } from './cycle.ts'
import { explainNodes } from './explain.ts'
import type { Framework } from './framework/framework.ts'
import type { ClusterView } from './framework/plugin.ts'
import { podInfoOf, type PodInfo } from './framework/pod-info.ts'
import { messageOf } from './framework/status.ts'
import { computeOf } from './node-loads.ts'
import { rankingOf } from './ranking.ts'

export interface TriedPod {
  readonly pod: Pod
  readonly framework: Framework
}

/** With many pods, each lists only this many nodes, and only if none fits. */
const rejectedMax = 40

/** Filters and scores every node for a pod, as if it had no node yet. It changes nothing, and does not preempt. */
export function tryPod(cluster: ClusterView, { pod, framework }: TriedPod): PodTrial {
  const view = new TrialView(cluster)
  lift(view, pod)
  const info = podInfoOf(unbound(pod))
  return describe(framework, view, info, select(framework, view, info, 100), Infinity)
}

/** Places a replacement for each pod in turn, once their node is cordoned and they have all left it. */
export function tryDrain(cluster: ClusterView, node: string, pods: readonly TriedPod[]): PodTrial[] {
  const view = new TrialView(cluster)
  view.change(node, (info) => info.setNode(cordoned(info.node)))
  for (const { pod } of pods) lift(view, pod)
  return pods.map(({ pod, framework }) => {
    const info = podInfoOf(replacementOf(pod))
    const selection = select(framework, view, info, 0)
    const trial = describe(framework, view, info, selection, selection.node ? 0 : rejectedMax)
    view.change(selection.node, (chosen) => chosen.addPod(info))
    return trial
  })
}

function lift(view: TrialView, { metadata, spec }: Pod): void {
  view.change(spec?.nodeName ?? '', (node) => node.removePod(metadata.uid ?? ''))
}

/** The node lifecycle controller taints a cordoned node, and a topology spread that honours taints then leaves it out. */
function cordoned(node: Node): Node {
  const others = node.spec?.taints?.filter(({ key }) => key !== cordonTaint.key) ?? []
  return { ...node, spec: { ...node.spec, unschedulable: true, taints: [...others, cordonTaint] } }
}

function unbound(pod: Pod): Pod {
  if (!pod.spec?.nodeName) return pod
  const { nodeName: _, ...spec } = pod.spec
  return { ...pod, spec }
}

/** A replacement gets new ephemeral volumes, so the old ones do not tie it to a node. */
function replacementOf(pod: Pod): Pod {
  const { metadata, spec } = unbound(pod)
  const { deletionTimestamp: _, ...kept } = metadata
  const volumes = spec?.volumes?.filter(({ ephemeral }) => !ephemeral) ?? []
  return { ...pod, metadata: kept, ...(spec && { spec: { ...spec, volumes } }) }
}

function select(framework: Framework, view: ClusterView, info: PodInfo, percentageOfNodesToScore: number): Selection {
  const options = { framework, view, percentageOfNodesToScore, rotation: new Rotation(), nominatedNode: undefined }
  return selectNode(info, { ...options, below: (bound) => bound - 1 })
}

function describe(
  framework: Framework,
  view: ClusterView,
  info: PodInfo,
  selection: Selection,
  nodesMax: number,
): PodTrial {
  const { node, feasible, totals, error, preFilterMessage, nodeToStatus } = selection
  const refusal = error ? messageOf(error) : preFilterMessage
  const scores = new Map(feasible.map((each, index) => [each, totals[index] ?? 0]))
  const nodes = (refusal ? [] : view.nodes.slice(0, nodesMax)).map((each): NodeTrial => {
    const load = { node: each.name, requested: computeOf(each.requested), allocatable: computeOf(each.allocatable) }
    const score = scores.get(each)
    if (score !== undefined) return { ...load, score, failures: [] }
    const failures = explainNodes(framework, selection, info, [each])[0]?.failures ?? []
    const { plugin = '', reasons } = nodeToStatus.absent
    return { ...load, failures: failures.length > 0 ? failures : [{ plugin, reasons, change: '' }] }
  })
  return {
    pod: `${info.namespace}/${info.pod.metadata.name}`,
    requests: computeOf(info.requests),
    node,
    refusal,
    nodes,
    ...(nodes.length > 0 && { ranking: rankingOf(framework, info, selection) }),
  }
}
