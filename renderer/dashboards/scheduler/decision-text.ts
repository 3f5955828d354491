import type { Decision } from '../../../preload/contract/topics/scheduler.ts'
import { counted } from '../../shared/format/number.ts'
import { listText } from '../picture/words.ts'
import { pointsOf, reasonText, scoreSegments, type ScoreSegment } from './node-rows.ts'
import { outcomeText } from './scheduler-views.ts'
import { filterResults } from '../../../main/api/machinery/scheduler-message.ts'

function choiceReason(decision: Decision): string {
  const [first, second] = decision.scored
  if (!first || !second) return 'it was the only node that passed the filters'
  if (first.total === second.total) return 'it tied for the highest score, and was picked at random'
  const lead = (segment: ScoreSegment): number => pointsOf(first, segment) - pointsOf(second, segment)
  const [decisive] = scoreSegments(decision).sort((a, b) => lead(b) - lead(a))
  return `it scored highest of ${decision.feasible} feasible nodes, mainly for ${decisive!.label}`
}

/** What happened to the pod, as the rest of a sentence that starts with its name. */
export function decisionCaption(decision: Decision): string {
  if (decision.outcome === 'bound') return `was bound to ${decision.node}: ${choiceReason(decision)}.`
  if (decision.outcome !== 'unschedulable') return `is not bound yet. ${outcomeText(decision)}`
  if (decision.nominatedNode)
    return `fits nowhere, so pods of lower priority are preempted on ${decision.nominatedNode}.`
  return `fits nowhere and stays Pending. ${filterResults(decision.message)}.`
}

export function decisionSteps(decision: Decision): string[] {
  const { pod, feasible, evaluated, node } = decision
  const start = [
    `The scheduler takes ${pod} from its queue, because the pod has no node.`,
    `Filters rule out the nodes that cannot run it. They count requests, not usage. ${feasible} of ${counted(evaluated, 'node')} passed.`,
  ]
  if (!node)
    return [...start, 'No node is left to score. The pod returns to the queue, and waits for the cluster to change.']
  return [
    ...start,
    feasible === 1
      ? 'One node is left, so scoring is skipped.'
      : 'Each score plugin rates the feasible nodes, and the weighted scores are added up.',
    `It chooses ${node}, because ${choiceReason(decision)}, and sends a Binding to the API server.`,
  ]
}

/** What the scheduler would have done with a pod that the user bound to `node`. */
export function alternativeText(preview: Decision, node: string): string {
  const [best] = preview.scored
  const rejection = preview.rejected.find((each) => each.node === node)
  const filtered = rejection ? ` It filters out ${node}: ${rejection.reasons.map(reasonText).join(', ')}.` : ''
  if (!best) return `It would have left the pod Pending.${filtered}`
  const tied = preview.scored.filter(({ total }) => total === best.total).map((each) => each.node)
  if (tied.length > 1) return `It would have picked at random among ${listText(tied, 3)}, which tie.${filtered}`
  return `It would have chosen ${best.node}${best.node === node ? ' too' : ''}: ${choiceReason(preview)}.${filtered}`
}
