import { lossReason } from '../../../main/api/machinery/decision-reason.ts'
import { rejectedNodes, remedyText } from '../../../main/api/machinery/node-fit.ts'
import { nodeReference } from '../../../main/explain/objects/object.ts'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import type { ComputeResources, Decision, NodeTrial, Ranking } from '../../../preload/contract/topics/scheduler.ts'
import { millicoreText, reasonClause } from '../../dashboards/scheduler/node-rows.ts'
import { memoryText } from '../../shared/format/resources.ts'
import type { Candidate } from './candidate.ts'

/** The filters' results for one pod: now, or as an attempt recorded them. */
export interface NodeResults {
  readonly requests: ComputeResources
  /** The chosen node, or ''. */
  readonly node: string
  readonly nodes: readonly NodeTrial[]
  readonly ranking?: Ranking | undefined
}

const resources = [
  { reason: 'Insufficient cpu', key: 'milliCpu', text: millicoreText },
  { reason: 'Insufficient memory', key: 'memory', text: memoryText },
] as const

export function recordedResults({
  requests,
  node,
  scored,
  rejected,
  explained,
  loads,
  ranking,
}: Decision): NodeResults {
  const failed = rejected.map(
    ({ node: name, plugin, reasons }): NodeTrial =>
      explained.find((each) => each.node === name) ?? {
        ...loads.find((each) => each.node === name),
        node: name,
        failures: [{ plugin, reasons, change: '' }],
      },
  )
  return {
    requests,
    node,
    ranking,
    nodes: [...scored.map((each) => ({ node: each.node, score: each.total, failures: [] })), ...failed],
  }
}

/** Why the filters reject a node, with the figures. */
export function failureText(node: NodeTrial, requests: ComputeResources, taints: readonly string[] = []): string {
  const withFigures = (reason: string): string => {
    const resource = resources.find((each) => each.reason === reason)
    if (reason.includes('untolerated taint') && taints.length > 0) return `untolerated taint ${taints.join(', ')}`
    if (!resource || !node.allocatable || !node.requested) return reasonClause(reason)
    const { key, text } = resource
    const [wanted, total] = [requests[key], node.allocatable[key]]
    const free = `${text(Math.max(0, total - node.requested[key]))} free`
    return `${reasonClause(reason)} (needs ${text(wanted)}, ${free}${wanted > total ? ` of only ${text(total)}` : ''})`
  }
  const texts = node.failures.flatMap(({ plugin, reasons }) =>
    plugin === 'NodeUnschedulable' ? 'cordoned' : reasons.map(withFigures),
  )
  return texts.join('; ')
}

/** The nodes of a past choice. They may have changed since, so it advises nothing. */
export function pastCandidates(decision: Decision): Candidate[] {
  return nodeCandidates(recordedResults(decision), 'Chosen', (node) => {
    const taints = decision.loads.find((load) => load.node === node.node)?.taints ?? []
    return `At that time: ${failureText(node, decision.requests, taints)}`
  })
}

const failureWithRemedy = (node: NodeTrial, requests: ComputeResources): string =>
  [capitalized(failureText(node, requests)), remedyText(node)].filter(Boolean).join('. ')

/** `label` is the result of the chosen node. */
export function nodeCandidates(results: NodeResults, label: string, rejectionText = failureWithRemedy): Candidate[] {
  const feasible = results.nodes.filter(({ score }) => score !== undefined)
  const best = feasible.reduce((most, { score = 0 }) => Math.max(most, score), 0)
  const isTied = feasible.filter(({ score }) => score === best).length > 1
  const scoreText = ({ node, score = 0 }: NodeTrial): string => {
    if (feasible.length === 1) return 'It is the only node that passes the filters.'
    const lead = results.ranking?.leads.find((each) => each.node === node)
    if (lead) return `It scores ${best - score} less, ${lossReason(lead, results.node)}.`
    if (score < best) return `It passes the filters, but scores ${score} against ${best}.`
    return isTied ? `It ties for the highest score, ${best}, and chance decides.` : `It has the highest score, ${best}.`
  }
  const passing = feasible
    .toSorted(
      (a, b) => Number(b.node === results.node) - Number(a.node === results.node) || (b.score ?? 0) - (a.score ?? 0),
    )
    .map((each): Candidate => ({
      reference: nodeReference(each.node),
      outcome: each.node === results.node ? 'chosen' : 'rejected',
      result: each.node === results.node ? label : 'Feasible',
      reason: scoreText(each),
    }))
  const failing = rejectedNodes(results.nodes, results.requests).map((each): Candidate => ({
    reference: nodeReference(each.node),
    outcome: 'rejected',
    result: 'Filtered out',
    reason: `${rejectionText(each, results.requests)}.`,
  }))
  return [...passing, ...failing]
}
