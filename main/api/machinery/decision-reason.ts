import type { Decision, Lead, Ranking } from '../../../preload/contract/topics/scheduler.ts'
import { code, prose, type Prose } from '../../text/marked-text.ts'
import { proseList } from './prose-list.ts'

/** What each score plugin favours. */
export const scoreLabels: Readonly<Record<string, string>> = {
  NodeResourcesFit: 'room on the node',
  NodeResourcesBalancedAllocation: 'CPU and memory balance',
  PodTopologySpread: 'spreading replicas',
  ImageLocality: 'having the image',
  TaintToleration: 'few taints',
  NodeAffinity: 'node affinity',
  InterPodAffinity: 'pod affinity',
  DynamicResources: 'preferred devices',
  VolumeBinding: 'storage capacity',
}

export const unsetRequestNote = 'a container that requests nothing counts as 100m CPU and 200Mi'

/** Each plugin gives up to 100 points before its weight, so one small pod more or less makes this much difference. */
const nearTiePoints = 5

export const isNearTie = ({ gap }: Lead): boolean => gap <= nearTiePoints

/** Why the best node of a decision won, as a clause about that node. */
export function choiceReason(decision: Decision): string {
  const { ranking, evaluated, nodeCount, preFilter } = decision
  if (ranking) return rankingReason(ranking)
  if (evaluated > 1 || nodeCount === 1) return 'it was the only node that passed the filters'
  return preFilter.some(({ nodes }) => nodes)
    ? 'it is the only node that the pod is tied to, and it passed the filters'
    : 'it had been nominated for the pod, and passed the filters'
}

export function rankingReason({ total, tiedCount, tied, leads: [lead] }: Ranking): string {
  if (tiedCount > 0)
    return `it tied with ${proseList(tied) || `${tiedCount} other nodes`} for the highest score, and was picked at random`
  if (!lead) return 'it scored highest'
  if (isNearTie(lead)) return `it won a near tie with ${lead.node}, by ${total} points to ${total - lead.gap}`
  const { node, better, worse, worseBrief = worse, isSole } = lead
  return `it scored highest${isSole ? '' : ' mainly'} for having ${better}, where runner-up ${node} had ${worseBrief}${noteText(lead)}`
}

/** Why a node lost to the chosen one, as a phrase that follows its score. */
export function lossReason(lead: Lead, chosen: string): string {
  return `${lead.isSole ? '' : 'mainly '}for having ${lead.worse}, against ${lead.better} on ${chosen}${noteText(lead)}`
}

const noteText = ({ note }: Lead): string => (note ? ` (${note})` : '')

/** The pods that a decision preempted, as `low-1 and low-2 (priority 0)`. `mark` formats a name. */
export function victimsText(
  { preemption, nominatedNode }: Pick<Decision, 'preemption' | 'nominatedNode'>,
  mark: (name: string) => Prose = (name) => name,
): Prose | undefined {
  const trial = preemption?.find(({ node }) => node === nominatedNode)
  if (!trial?.victims.length) return undefined
  const names = trial.victims.map((key) => mark(key.slice(key.indexOf('/') + 1)))
  return prose`${proseList(names, 3)} (priority ${priorityRange(trial.priorities)})`
}

export function priorityRange(priorities: readonly number[]): string {
  const [lowest, highest] = [Math.min(...priorities), Math.max(...priorities)]
  return lowest === highest ? String(lowest) : `${lowest} to ${highest}`
}

/** Says why a decision's victims have to go, as a marked clause. */
export function preemptionReason({ pod, priority, preemption, nominatedNode }: Decision): Prose | undefined {
  const trial = preemption?.find(({ node }) => node === nominatedNode)
  if (!trial) return undefined
  return prose`Pod ${code(pod.split('/')[1])} has priority ${priority} and needs room on ${code(trial.node)}, which it may take from pods with priority ${priorityRange(trial.priorities)} (preemption)`
}
