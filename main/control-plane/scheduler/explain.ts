import type { FilterFailure, FilterVerdict, NodeExplanation } from '../../../preload/contract/topics/scheduler.ts'
import type { Node, Pod } from '../../api/generated/types.ts'
import { barringTaints, cordonTaint, taintDetails } from '../../api/machinery/node-fit.ts'
import { nodeMisses } from '../../api/machinery/selector-misses.ts'
import { taintText } from '../../api/machinery/taints.ts'
import type { Selection } from './cycle.ts'
import type { Framework } from './framework/framework.ts'
import type { NodeInfo } from './framework/node-info.ts'
import type { PodInfo } from './framework/pod-info.ts'
import { amountOf } from './framework/resources.ts'
import type { Status } from './framework/status.ts'
import { computeOf } from './node-loads.ts'
import { amountText } from './obstacles.ts'

const uncordon = `uncordon the node, or let the pod tolerate ${cordonTaint.key}`

/**
 * Runs every filter on each node without stopping at a rejection, for display only. Filters may write to the cycle
 * state, so call it after PostFilter.
 */
export function explainNodes(
  framework: Framework,
  { state, nodeToStatus }: Pick<Selection, 'state' | 'nodeToStatus'>,
  pod: PodInfo,
  nodes: readonly NodeInfo[],
): readonly NodeExplanation[] {
  return nodes.map((node) => {
    const verdicts: FilterVerdict[] = []
    const failures: FilterFailure[] = []
    for (const { plugin } of framework.plugins) {
      if (!plugin.filter) continue
      if (state.skippedFilters.has(plugin.name)) {
        verdicts.push({ plugin: plugin.name, verdict: 'skipped', reasons: [], resolvable: true })
        continue
      }
      const status = plugin.filter(state, pod, node)
      verdicts.push({
        plugin: plugin.name,
        verdict: status ? 'rejected' : 'passed',
        reasons: status?.reasons ?? [],
        resolvable: status?.code === 'Unschedulable',
      })
      const isTaint = plugin.name === 'TaintToleration'
      // A cordon fails two filters.
      if (!status || (isTaint && failures.length > 0 && barringTaints(pod.pod, node.node).length === 0)) continue
      failures.push({
        plugin: plugin.name,
        reasons: status.reasons,
        details: isTaint ? taintDetails(pod.pod, node.node) : status.details,
        change: neededChange(plugin.name, status, pod, node),
      })
    }
    // If each filter passes by itself, the node failed only with its nominated pods added.
    const rejection = failures.length === 0 && nodeToStatus.byNode.get(node.name)
    if (rejection) {
      const { plugin = '', reasons, details } = rejection
      failures.push({ plugin, reasons, details, change: 'room beside the pods that are nominated for this node' })
    }
    const [requested, allocatable] = [computeOf(node.requested), computeOf(node.allocatable)]
    return { node: node.name, requested, allocatable, verdicts, failures }
  })
}

/** Describes the change that would satisfy a plugin, as specifically as the objects allow. */
function neededChange(plugin: string, status: Status, pod: PodInfo, info: NodeInfo): string {
  const { node } = info
  const spec = pod.pod.spec
  switch (plugin) {
    case 'NodeUnschedulable':
      return uncordon
    case 'NodeName':
      return `the pod's nodeName is ${spec?.nodeName ?? ''}`
    case 'TaintToleration':
      return taintChange(pod.pod, node)
    case 'NodeAffinity':
      return labelChange(pod.pod, node)
    case 'NodePorts':
      return `free the host port ${pod.hostPorts
        .filter((port) => info.portTaken(port))
        .map(({ port, protocol }) => `${port}/${protocol}`)
        .join(', ')}`
    case 'NodeResourcesFit':
      return shortages(pod, info).join('; ') || status.reasons.join('; ')
    case 'PodTopologySpread':
      return 'fewer matching pods in this topology domain, more in the emptiest one, or a larger maxSkew'
    case 'InterPodAffinity':
      return status.code === 'Unschedulable'
        ? 'remove the pods that conflict by anti-affinity from this topology domain'
        : 'a pod that matches its affinity in this topology domain'
    case 'VolumeBinding':
    case 'VolumeZone':
      return `a volume that this node can use (${status.reasons.join('; ')})`
    case 'NodeVolumeLimits':
      return 'a volume detached from the node, or a higher limit of its CSI driver'
    case 'DynamicResources':
      return status.details?.includes('elsewhere')
        ? 'a claim whose devices this node can reach'
        : 'free devices that meet the pod’s claims'
    default:
      return status.reasons.join('; ')
  }
}

function taintChange(pod: Pod, node: Node): string {
  const taints = barringTaints(pod, node).map(taintText)
  if (taints.length === 0) return uncordon
  return taints.length === 1
    ? `remove the taint ${taints[0]}, or tolerate it`
    : `remove the taints ${taints.join(', ')}, or tolerate them`
}

/** The missing labels of the node selector, and what the nearest term of the node affinity lacks. */
function labelChange({ spec }: Pod, node: Node): string {
  const { selector, terms } = nodeMisses(spec, node)
  const [unmet = []] = terms.toSorted((a, b) => a.length - b.length)
  const [labels = [], rules = []] = [selector, unmet].map((misses) => misses.map(({ wanted }) => wanted))
  const changes = [
    ...(labels.length > 0 ? [`label the node ${labels.join(', ')}`] : []),
    ...(rules.length > 0 ? [`meet the pod's node affinity, ${rules.join(' and ')}`] : []),
  ]
  return changes.join('; ') || "change the node's labels or the pod's node affinity"
}

/** Each insufficient resource and the missing amount. */
function shortages({ requests }: PodInfo, info: NodeInfo): string[] {
  const lines: string[] = []
  if (info.pods.size + 1 > info.allowedPods) lines.push(`a pod limit above ${info.allowedPods}`)
  for (const name of ['cpu', 'memory', 'ephemeral-storage', ...(requests.scalars?.keys() ?? [])]) {
    const missing = amountOf(requests, name) - (amountOf(info.allocatable, name) - amountOf(info.requested, name))
    const total = amountOf(info.allocatable, name)
    if (amountOf(requests, name) > total)
      lines.push(`a smaller ${name} request, since even the empty node has only ${amountText(name, total)}`)
    else if (amountOf(requests, name) > 0 && missing > 0) lines.push(`${amountText(name, missing)} more ${name} free`)
  }
  return lines
}
