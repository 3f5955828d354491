import { lowerFirst } from '../../../preload/contract/letter-case.ts'
import type { ComputeResources, Decision, NodeTrial } from '../../../preload/contract/topics/scheduler.ts'
import { millicoreText, reasonText } from '../../dashboards/scheduler/node-rows.ts'
import { memoryText } from '../../shared/format/resources.ts'
import type { Candidate } from './candidate.ts'

/** The filters' results for one pod: now, or as an attempt recorded them. */
export interface NodeResults {
  readonly requests: ComputeResources
  /** The chosen node, or ''. */
  readonly node: string
  readonly nodes: readonly NodeTrial[]
}

const resources = [
  { reason: 'Insufficient cpu', key: 'milliCpu', text: millicoreText },
  { reason: 'Insufficient memory', key: 'memory', text: memoryText },
] as const

export function recordedResults({ requests, node, scored, rejected, explained, loads }: Decision): NodeResults {
  const loadOf = (name: string): object | undefined => loads.find((each) => each.node === name)
  const failed = rejected.map(({ node: name, plugin, reasons }): NodeTrial => {
    const { verdicts = [], changes = [] } = explained.find((each) => each.node === name) ?? {}
    const all = verdicts.filter(({ verdict }) => verdict === 'rejected')
    const failures = (all.length > 0 ? all : [{ plugin, reasons }]).map((each, index) => ({
      plugin: each.plugin,
      reasons: each.reasons,
      change: changes[index] ?? '',
    }))
    return { ...loadOf(name), node: name, failures }
  })
  return {
    requests,
    node,
    nodes: [...scored.map((each) => ({ node: each.node, score: each.total, failures: [] })), ...failed],
  }
}

/** A cordon fails two filters, and has one remedy. */
const distinctFailures = ({ failures }: NodeTrial): NodeTrial['failures'] =>
  failures.filter(({ change }, index) => !change || failures.findIndex((each) => each.change === change) === index)

/** Why the filters reject a node, with the figures. */
export function failureText(node: NodeTrial, requests: ComputeResources): string {
  const withFigures = (reason: string): string => {
    const resource = resources.find((each) => each.reason === reason)
    if (!resource || !node.allocatable || !node.requested) return reasonText(reason)
    const { key, text } = resource
    const [wanted, total] = [requests[key], node.allocatable[key]]
    const free = `${text(Math.max(0, total - node.requested[key]))} free`
    return `${reason} (needs ${text(wanted)}, ${free}${wanted > total ? ` of only ${text(total)}` : ''})`
  }
  const texts = distinctFailures(node).flatMap(({ plugin, reasons }) =>
    plugin === 'NodeUnschedulable' ? 'Cordoned' : reasons.map(withFigures),
  )
  return texts.map((text, index) => (index === 0 ? text : lowerFirst(text))).join('; ')
}

function remedyText(node: NodeTrial, requests: ComputeResources): string {
  const isTooSmall = resources.some(({ key }) => node.allocatable && requests[key] > node.allocatable[key])
  const changes = distinctFailures(node).flatMap(({ plugin, change }) =>
    plugin === 'NodeResourcesFit' && isTooSmall
      ? 'smaller requests, since even the empty node is too small'
      : change || [],
  )
  return changes.length > 0 ? ` To fit: ${changes.join('; ')}.` : ''
}

/** These filters keep a pod off a node on purpose. A node that the pod itself rules out is the farthest. */
const distances: Readonly<Record<string, number>> = { TaintToleration: 100, NodeAffinity: 200 }

/** The rejected nodes, nearest to fitting first. */
export function rejectedNodes({ nodes, requests }: NodeResults): NodeTrial[] {
  const rank = (node: NodeTrial): number => {
    const failures = distinctFailures(node)
    const distance = failures.reduce((sum, { plugin }) => sum + (distances[plugin] ?? 0), 0)
    const { allocatable, requested } = node
    const overflow = resources.map(({ key }) =>
      allocatable && requested
        ? 1 - allocatable[key] / Math.max(1, allocatable[key], requested[key] + requests[key])
        : 0,
    )
    return distance + failures.length + Math.max(...overflow)
  }
  return nodes
    .filter(({ score }) => score === undefined)
    .map((node) => ({ node, rank: rank(node) }))
    .sort((a, b) => a.rank - b.rank || a.node.node.localeCompare(b.node.node, 'en', { numeric: true }))
    .map(({ node }) => node)
}

const nodeReference = (name: string): Candidate['reference'] => ({ group: '', kind: 'Node', namespace: '', name })

/** `label` is the result of the chosen node. */
export function nodeCandidates(results: NodeResults, label: string): Candidate[] {
  const feasible = results.nodes.filter(({ score }) => score !== undefined)
  const best = feasible.reduce((most, { score = 0 }) => Math.max(most, score), 0)
  const isTied = feasible.filter(({ score }) => score === best).length > 1
  const scoreText = ({ score = 0 }: NodeTrial): string => {
    if (feasible.length === 1) return 'It is the only node that passes the filters.'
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
  const failing = rejectedNodes(results).map((each): Candidate => ({
    reference: nodeReference(each.node),
    outcome: 'rejected',
    result: 'Filtered out',
    reason: `${failureText(each, results.requests)}.${remedyText(each, results.requests)}`,
  }))
  return [...passing, ...failing]
}
