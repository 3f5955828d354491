/** Why a filter keeps a pod off some nodes, in a story's words, which are marked text. */
import type { FilterRejection } from '../../../preload/contract/object-failure.ts'
import type { Pod } from '../../api/generated/types.ts'
import { counted } from '../../api/client/loop/wording.ts'
import { formatLabelSelector } from '../../api/machinery/labels.ts'
import { barringTaints } from '../../api/machinery/node-fit.ts'
import { proseList } from '../../api/machinery/prose-list.ts'
import { nodeMisses } from '../../api/machinery/selector-misses.ts'
import { taintText } from '../../api/machinery/taints.ts'
import { code, prose, type Prose } from '../../text/marked-text.ts'
import type { CycleState } from './framework/cycle-state.ts'
import type { NodeInfo } from './framework/node-info.ts'
import type { PodInfo } from './framework/pod-info.ts'
import { amountOf } from './framework/resources.ts'
import { domainText } from './plugins/contrast.ts'
import { skewOf, type Skew } from './plugins/pod-topology-spread.ts'

export type NodeOf = (name: string) => NodeInfo | undefined

export const nodesText = (
  { nodes = [], count }: Pick<FilterRejection, 'nodes' | 'count'>,
  conjunction?: 'or',
): Prose => (nodes.length === count ? proseList(nodes.toSorted().map(code), undefined, conjunction) : `${count} nodes`)

export function amountText(name: string, amount: number): string {
  if (name === 'cpu') return `${amount}m`
  return name === 'memory' || name === 'ephemeral-storage' ? `${Math.ceil(amount / 1_048_576)}Mi` : String(amount)
}

/** Words a request in the largest whole unit, which is how people write it: 2 CPUs, and not 2000m. */
function requestText(name: string, amount: number): Prose {
  if (name === 'cpu') return amount % 1000 === 0 ? counted(amount / 1000, 'CPU') : `${amount}m of CPU`
  const isWholeGi = (name === 'memory' || name === 'ephemeral-storage') && amount % 2 ** 30 === 0
  return prose`${isWholeGi ? `${amount / 2 ** 30}Gi` : amountText(name, amount)} of ${name === 'memory' ? name : code(name)}`
}

/** Says how much is free on the emptiest of some nodes. */
function freeText(name: string, amount: number): Prose {
  if (amount === 0) return 'none is free'
  if (name === 'cpu' && amount % 1000 === 0)
    return prose`at most ${requestText(name, amount)} ${amount === 1000 ? 'is' : 'are'} free`
  return `at most ${amountText(name, amount)} is free`
}

const plainObstacles: Readonly<Record<string, string>> = {
  NodeUnschedulable: 'a cordon keeps new pods away',
  NodePorts: 'another pod already uses the same host port',
  PodTopologySpread: 'the pod would break its topology spread constraint',
  VolumeBinding: 'no volume for the pod’s claim can be reached',
  VolumeZone: 'the pod cannot use its volume, which is in another zone',
  VolumeRestrictions: 'another pod uses the same volume, which allows only one pod, as with ReadWriteOncePod',
  NodeVolumeLimits: 'no more volumes can be attached',
  DynamicResources: 'no free devices satisfy the pod’s claims',
}

/** Nearly every pod is, so this explains little. */
export const isKeptOffControlPlane = ({ pod }: PodInfo, { node }: NodeInfo): boolean =>
  barringTaints(pod, node).some(({ key }) => key === 'node-role.kubernetes.io/control-plane')

/** `nodes` are the first few that the filter rejected. */
export function obstacleText(
  info: PodInfo,
  state: CycleState,
  { filter, detail, count }: FilterRejection,
  nodes: readonly NodeInfo[],
): Prose {
  const isListed = nodes.length === count
  const distinct = (texts: readonly string[]): Prose => proseList([...new Set(texts)].map(code), 2, 'or')
  if (filter === 'NodeResourcesFit') {
    if (detail === 'pods') return 'the maximum number of pods is reached'
    const free = Math.max(
      0,
      ...nodes.map((node) => amountOf(node.allocatable, detail) - amountOf(node.requested, detail)),
    )
    if (free >= amountOf(info.requests, detail))
      return `the free ${detail === 'cpu' ? 'CPU' : detail} is reserved for a pod that preempted others`
    const left = isListed ? freeText(detail, free) : 'less is free'
    return prose`the pod requests ${requestText(detail, amountOf(info.requests, detail))}, but ${left}`
  }
  if (filter === 'TaintToleration') {
    if (isListed && nodes.every((node) => isKeptOffControlPlane(info, node)))
      return 'the pod does not tolerate the control-plane taint'
    const taints = distinct(nodes.flatMap(({ node }) => barringTaints(info.pod, node).map(taintText)))
    return prose`the pod does not tolerate ${taints ? prose`the taint ${taints}` : 'a taint'}`
  }
  if (filter === 'NodeAffinity') {
    const misses = nodes.map(({ node }) => nodeMisses(info.pod.spec, node))
    const labels = distinct(misses.flatMap(({ selector }) => selector.map(({ wanted }) => wanted)))
    if (labels) return prose`the label ${labels} from the pod’s ${code('nodeSelector')} is missing`
    const rules = distinct(misses.flatMap(({ terms }) => terms.flat().map(({ wanted }) => wanted)))
    return rules ? prose`the pod’s node affinity rule ${rules} is not met` : 'the pod’s node affinity does not match'
  }
  if (filter === 'DynamicResources' && detail === 'elsewhere') return 'the devices of the pod’s claim cannot be reached'
  if (filter === 'InterPodAffinity') return affinityText(info.pod, detail)
  const skews = filter === 'PodTopologySpread' ? nodes.flatMap((node) => skewOf(state, info.pod, node) ?? []) : []
  if (skews.length > 0 && skews.every(({ index }) => index === skews[0]!.index)) return skewText(skews)
  return plainObstacles[filter] ?? `the filter ${filter} fails`
}

/** Names the rule where the pod has only one that can be the cause. */
function affinityText({ spec }: Pod, detail: string): Prose {
  const { podAffinity, podAntiAffinity } = spec?.affinity ?? {}
  const isAnti = detail.includes('anti')
  const [term, ...others] =
    (isAnti ? podAntiAffinity : podAffinity)?.requiredDuringSchedulingIgnoredDuringExecution ?? []
  if (!term || others.length > 0 || detail === 'other-pods')
    return 'a pod affinity or anti-affinity rule would be broken'
  const pod = prose`pod with ${code(formatLabelSelector(term.labelSelector))}`
  const where = term.topologyKey === 'kubernetes.io/hostname' ? '' : prose` in the same ${code(term.topologyKey)}`
  return isAnti
    ? prose`a ${pod} already runs${where}, which this pod’s anti-affinity forbids`
    : prose`no ${pod} runs${where}, which this pod’s affinity requires`
}

/** The skews are of one constraint. */
function skewText(skews: readonly Skew[]): Prose {
  const { topologyKey, maxSkew, value, fewest, minDomains } = skews[0]!
  if (value === undefined)
    return prose`the label ${code(topologyKey)} from the pod’s topology spread constraint is missing`
  const domain = domainText(topologyKey)
  const where = skews.every((skew) => skew.value === value) ? prose`${domain} ${code(value)}` : `each ${domain}`
  const counts = skews.map(({ count }) => count)
  const pods = `${new Set(counts).size > 1 ? 'at least ' : ''}${counted(Math.min(...counts), 'matching pod')}`
  if (minDomains)
    return prose`${where} already has ${pods}, and the topology spread allows only ${maxSkew} while there are fewer than ${minDomains} domains (${code('minDomains')})`
  return prose`${where} already has ${pods} and the emptiest ${domain} has ${fewest}, but ${code('maxSkew')} allows a difference of only ${maxSkew}`
}
