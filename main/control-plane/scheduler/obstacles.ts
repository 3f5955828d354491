/** Why a filter keeps a pod off some nodes, in a story's words. */
import type { FilterRejection } from '../../../preload/contract/object-failure.ts'
import type { Pod } from '../../api/generated/types.ts'
import { counted } from '../../api/client/loop/wording.ts'
import { formatLabelSelector } from '../../api/machinery/labels.ts'
import { barringTaints } from '../../api/machinery/node-fit.ts'
import { proseList } from '../../api/machinery/prose-list.ts'
import { nodeMisses } from '../../api/machinery/selector-misses.ts'
import { taintText } from '../../api/machinery/taints.ts'
import type { CycleState } from './framework/cycle-state.ts'
import type { NodeInfo } from './framework/node-info.ts'
import type { PodInfo } from './framework/pod-info.ts'
import { amountOf } from './framework/resources.ts'
import { domainText } from './plugins/contrast.ts'
import { skewOf, type Skew } from './plugins/pod-topology-spread.ts'

export type NodeOf = (name: string) => NodeInfo | undefined

export const nodesText = ({ nodes = [], count }: Pick<FilterRejection, 'nodes' | 'count'>): string =>
  nodes.length === count ? proseList(nodes.toSorted()) : `${count} nodes`

export function amountText(name: string, amount: number): string {
  if (name === 'cpu') return `${amount}m`
  return name === 'memory' || name === 'ephemeral-storage' ? `${Math.ceil(amount / 1_048_576)}Mi` : String(amount)
}

const plainObstacles: Readonly<Record<string, string>> = {
  NodeUnschedulable: 'a cordon keeps new pods off',
  NodePorts: 'another pod has its host port',
  PodTopologySpread: 'its topology spread constraint would be broken',
  VolumeBinding: 'its claim has no volume within reach',
  VolumeZone: 'its volume is in another zone',
  VolumeRestrictions: 'another pod holds its volume, which only one may use, as with ReadWriteOncePod',
  NodeVolumeLimits: 'no more volumes can be attached',
  DynamicResources: 'no free devices meet its claims',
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
): string {
  const isListed = nodes.length === count
  const distinct = (texts: readonly string[]): string => proseList([...new Set(texts)], 2, 'or')
  if (filter === 'NodeResourcesFit') {
    if (detail === 'pods') return 'the limit of pods is reached'
    const free = Math.max(
      0,
      ...nodes.map((node) => amountOf(node.allocatable, detail) - amountOf(node.requested, detail)),
    )
    if (free >= amountOf(info.requests, detail)) return `the free ${detail} is reserved for a pod that preempted others`
    const left = isListed ? `at most ${amountText(detail, free)}` : 'less'
    return `it requests ${amountText(detail, amountOf(info.requests, detail))} of ${detail === 'cpu' ? 'CPU' : detail} and ${left} is free`
  }
  if (filter === 'TaintToleration') {
    if (isListed && nodes.every((node) => isKeptOffControlPlane(info, node))) return 'the control-plane taint bars it'
    const taints = distinct(nodes.flatMap(({ node }) => barringTaints(info.pod, node).map(taintText)))
    return `it does not tolerate ${taints ? `the taint ${taints}` : 'a taint'}`
  }
  if (filter === 'NodeAffinity') {
    const misses = nodes.map(({ node }) => nodeMisses(info.pod.spec, node))
    const labels = distinct(misses.flatMap(({ selector }) => selector.map(({ wanted }) => wanted)))
    if (labels) return `the label ${labels} of its nodeSelector is missing`
    const rules = distinct(misses.flatMap(({ terms }) => terms.flat().map(({ wanted }) => wanted)))
    return rules ? `the rule “${rules}” of its node affinity is not met` : 'its node affinity does not match'
  }
  if (filter === 'DynamicResources' && detail === 'elsewhere') return 'its claim’s devices are out of reach'
  if (filter === 'InterPodAffinity') return affinityText(info.pod, detail)
  const skews = filter === 'PodTopologySpread' ? nodes.flatMap((node) => skewOf(state, info.pod, node) ?? []) : []
  if (skews.length > 0 && skews.every(({ index }) => index === skews[0]!.index)) return skewText(skews)
  return plainObstacles[filter] ?? `the filter ${filter} fails`
}

/** Names the rule where the pod has only one that can be the cause. */
function affinityText({ spec }: Pod, detail: string): string {
  const { podAffinity, podAntiAffinity } = spec?.affinity ?? {}
  const isAnti = detail.includes('anti')
  const [term, ...others] =
    (isAnti ? podAntiAffinity : podAffinity)?.requiredDuringSchedulingIgnoredDuringExecution ?? []
  if (!term || others.length > 0 || detail === 'other-pods')
    return 'a pod affinity or anti-affinity rule would be broken'
  const pod = `pod with ${formatLabelSelector(term.labelSelector)}`
  const where = term.topologyKey === 'kubernetes.io/hostname' ? '' : ` in the same ${term.topologyKey}`
  return isAnti
    ? `a ${pod} already runs${where}, which its anti-affinity forbids`
    : `no ${pod} runs${where}, which its affinity demands`
}

/** The skews are of one constraint. */
function skewText(skews: readonly Skew[]): string {
  const { topologyKey, maxSkew, value, fewest, minDomains } = skews[0]!
  if (value === undefined) return `the label ${topologyKey} is missing, which its topology spread constraint needs`
  const domain = domainText(topologyKey)
  const where = skews.every((skew) => skew.value === value) ? `${domain} ${value}` : `each ${domain}`
  const counts = skews.map(({ count }) => count)
  const pods = `${new Set(counts).size > 1 ? 'at least ' : ''}${counted(Math.min(...counts), 'such pod')}`
  if (minDomains)
    return `${where} already has ${pods}, and its topology spread allows ${maxSkew} while there are fewer than ${minDomains} domains (minDomains)`
  return `${where} already has ${pods} and the emptiest ${domain} ${fewest}, while its topology spread allows a difference (maxSkew) of ${maxSkew}`
}
