/** Why is a pod Pending? The node that comes nearest to fitting it, and all that rules that node out. */
import type { Failures, FilterRejection } from '../../../../preload/contract/object-failure.ts'
import type { NodeTrial } from '../../../../preload/contract/topics/scheduler.ts'
import type { Node, Pod } from '../../../api/generated/types.ts'
import { objectFailures, objectFilters, rejectedNodes } from '../../../api/machinery/node-fit.ts'

export interface Unfit {
  /** Undefined if only the scheduler's counts are known, as on a real cluster. */
  readonly node: string | undefined
  /** Empty if nothing is known. */
  readonly obstacles: readonly Pick<FilterRejection, 'filter' | 'detail'>[]
}

/** In the order in which they run, so the nodes that a later one rejects came closer to fitting. */
const laterFilters = [
  'NodePorts',
  'NodeResourcesFit',
  'VolumeRestrictions',
  'NodeVolumeLimits',
  'VolumeBinding',
  'VolumeZone',
  'PodTopologySpread',
  'InterPodAffinity',
  'DynamicResources',
  'NodeDeclaredFeatures',
]

interface Choice<N> {
  readonly byName: ReadonlyMap<string, NodeTrial>
  /** The nodes that no cordon, taint or selector rules out. */
  readonly open: readonly N[]
  /** The others, nearest to fitting first. */
  readonly barred: readonly NodeTrial[]
}

/** Replicas ask for the same nodes, and a large cluster has many of both. */
const choices = new WeakMap<readonly Node[], Map<string, Choice<Node>>>()

/** What the filters that need only the objects make of each node. */
export function nodeChoice<N extends Node>(pod: Pod, nodes: readonly N[]): Choice<N> {
  const known = choices.get(nodes) ?? new Map<string, Choice<Node>>()
  const key = JSON.stringify([pod.spec?.nodeSelector, pod.spec?.affinity?.nodeAffinity, pod.spec?.tolerations])
  if (!known.has(key)) {
    const trials = nodes.map((node) => ({ node: node.metadata.name, failures: objectFailures(pod, node) }))
    choices.set(nodes, known)
    known.set(key, {
      byName: new Map(trials.map((trial) => [trial.node, trial])),
      open: nodes.filter((_, index) => trials[index]?.failures.length === 0),
      barred: rejectedNodes(trials),
    })
  }
  return known.get(key) as Choice<N>
}

/** `isPinned`: all of the pod's claims are bound, so a volume can only tie it to other nodes. */
export function whyUnfit(pod: Pod, nodes: readonly Node[], report: Failures['scheduling'], isPinned: boolean): Unfit {
  const { byName, open, barred } = nodeChoice(pod, nodes)
  // A new cordon or taint does not make the scheduler try again, so its report can be minutes old.
  const present = (report.nearest?.nodes ?? []).flatMap((recorded) => {
    const own = byName.get(recorded.node)?.failures
    if (!own) return nodes.length > 0 ? [] : recorded
    const failures = [...own, ...recorded.failures.filter(({ plugin }) => !objectFilters.includes(plugin))]
    return failures.length > 0 ? { ...recorded, failures } : recorded
  })
  const nearest = rejectedNodes(present, report.nearest?.requests)[0] ?? (open.length === 0 ? barred[0] : undefined)
  if (nearest)
    return {
      node: nearest.node,
      obstacles: nearest.failures.flatMap(({ plugin, details = [''] }) =>
        details.map((detail) => ({ filter: plugin, detail })),
      ),
    }
  const reach = ({ filter }: FilterRejection): number =>
    isPinned && filter === 'VolumeBinding' ? -0.5 : laterFilters.indexOf(filter)
  const counted = report.rejections.toSorted(
    (a, b) => reach(b) - reach(a) || b.count - a.count || a.detail.localeCompare(b.detail),
  )
  return { node: undefined, obstacles: counted.slice(0, 1) }
}
