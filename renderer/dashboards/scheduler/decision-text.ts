import { choiceReason, victimsText } from '../../../main/api/machinery/decision-reason.ts'
import { asSentence } from '../../../preload/contract/letter-case.ts'
import { filterResults } from '../../../main/api/machinery/scheduler-message.ts'
import type { Decision } from '../../../preload/contract/topics/scheduler.ts'
import { code, literal, prose, type Prose } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import { markedName } from '../picture/marked-name.ts'
import { listText } from '../picture/words.ts'
import { reasonText } from './node-rows.ts'

/** Says why the chosen node won, in words that follow its name. The picture has the numbers. */
function winText({ ranking, evaluated, nodeCount, preFilter }: Decision): string {
  if (ranking) return ranking.tiedCount > 0 ? 'which won a tie by chance' : 'which had the highest score'
  if (evaluated > 1 || nodeCount === 1) return 'the only node that fit'
  return preFilter.some(({ nodes }) => nodes) ? 'the only node that it may run on' : 'its nominated node'
}

/** Words a decision as the dashboard's sentence. `placedCount` pods got a node for the same subject. */
export function decisionCaption(decision: Decision, placedCount = 0): Prose {
  const { outcome, nominatedNode } = decision
  const [pod, node] = [markedName(decision.pod), code(decision.node)]
  if (outcome === 'bound' && placedCount > 1)
    return prose`It placed ${counted(placedCount, 'pod')}, and bound ${pod} to ${node}, ${winText(decision)}.`
  if (outcome === 'bound') return prose`It bound pod ${pod} to ${node}, ${winText(decision)}.`
  if (outcome === 'binding') return prose`It began to bind pod ${pod} to ${node}, ${winText(decision)}.`
  if (outcome === 'waiting') return prose`It chose ${node} for pod ${pod}, which waited in the Permit phase.`
  if (decision.node) return prose`It chose ${node} for pod ${pod}, but could not bind it there.`
  if (outcome === 'error') return prose`Its attempt to place pod ${pod} failed.`
  if (victimsText(decision))
    return prose`No node fit pod ${pod}, so it preempted less important pods on ${code(nominatedNode)}.`
  if (nominatedNode) return prose`No node fit pod ${pod}, which waited for room on ${code(nominatedNode)}.`
  if (placedCount > 0)
    return prose`It placed ${counted(placedCount, 'pod')}, but no node fit pod ${pod}, which stayed Pending.`
  return prose`No node fit pod ${pod}, so the pod stayed Pending.`
}

/** Names the rule or the failure that decided, as marked text for the picture. An ordinary pod has none. */
export function decisionNote(decision: Decision): Prose | undefined {
  const { outcome, rules, keptOff, priority } = decision
  if (outcome === 'bound' || outcome === 'binding' || outcome === 'waiting') return rules && prose`The pod ${rules}.`
  const victims = victimsText(decision, code)
  if (victims) return prose`With priority ${priority}, the pod preempted ${victims}.`
  return keptOff ? prose`The pod ${keptOff}.` : literal(asSentence(filterResults(decision.message)))
}

export function decisionSteps(decision: Decision): string[] {
  const { pod, feasible, evaluated, node } = decision
  const start = [
    `The scheduler took ${pod} from its queue, because the pod had no node.`,
    `Filters rule out the nodes that cannot run it. They count requests, not usage. ${feasible} of ${counted(evaluated, 'node')} passed.`,
  ]
  if (!node)
    return [...start, 'No node was left to score. The pod returned to the queue, to wait for the cluster to change.']
  return [
    ...start,
    feasible === 1
      ? 'One node was left, so scoring was skipped.'
      : 'Each node that fits gets points, such as for free room. Score plugins give them, and they are added up.',
    `It chose ${node}: ${choiceReason(decision)}.${decision.outcome === 'bound' ? ' It sent a Binding to the API server.' : ''}`,
  ]
}

/** What the scheduler would have done with a pod that the user bound to `node`. */
export function alternativeText(preview: Decision, node: string): Prose {
  const [best] = preview.scored
  const rejection = preview.rejected.find((each) => each.node === node)
  const filtered = rejection ? ` It filters out ${node}: ${rejection.reasons.map(reasonText).join(', ')}.` : ''
  if (!best) return `It would have left the pod Pending.${filtered}`
  const tied = preview.scored.filter(({ total }) => total === best.total).map((each) => each.node)
  if (tied.length > 1) return prose`It would have picked at random among ${listText(tied, 3)}, which tie.${filtered}`
  return `It would have chosen ${best.node}${best.node === node ? ' too' : ''}: ${choiceReason(preview)}.${filtered}`
}
