import { victimsText, choiceReason } from '../../../main/api/machinery/decision-reason.ts'
import { filterResults } from '../../../main/api/machinery/scheduler-message.ts'
import { allChapters, type Story } from '../../../preload/contract/story.ts'
import type { Subject } from '../../../preload/contract/history.ts'
import type { Decision } from '../../../preload/contract/topics/scheduler.ts'
import { counted } from '../../../main/text/number.ts'
import { listText } from '../picture/words.ts'
import { reasonText } from './node-rows.ts'

/** What happened to the pod, as the rest of a sentence that starts with its name. */
export function decisionCaption(decision: Decision): string {
  const { outcome, node, nominatedNode, rules, keptOff } = decision
  const message = filterResults(decision.message)
  const lead = rules ? `${rules}. It ` : ''
  if (outcome === 'bound') return `${lead}was bound to ${node}: ${choiceReason(decision)}.`
  if (outcome === 'binding') return `${lead}was being bound to ${node}: ${choiceReason(decision)}.`
  if (outcome === 'waiting') return `was given ${node}, and waited in the Permit phase.`
  if (node) return `was given ${node}, but could not be bound there: ${message}.`
  if (outcome === 'error') return `was not scheduled, because the attempt failed: ${message}.`
  const victims = victimsText(decision)
  if (victims) return `fit nowhere. With priority ${decision.priority}, it preempted ${victims} on ${nominatedNode}.`
  if (nominatedNode)
    return `fit nowhere, so ${nominatedNode} was nominated: pods of lower priority had to leave it first.`
  return `fit nowhere and stayed Pending. ${keptOff ? `It ${keptOff}` : message}.`
}

/** Why the scheduler had no part in a subject, where its story shows that. */
export function idleReason(subject: Subject, story: Story): string | undefined {
  if (story.pods.length === 0) return subject.type === 'command' ? 'it created no pod' : 'it places only pods'
  const types = new Set(
    allChapters(story).flatMap(({ steps }) =>
      steps.flatMap(({ type, about }) => (about[0]?.startsWith('Pod/') ? type : [])),
    ),
  )
  const onlyRemoves = (types.has('terminating') || types.has('deleted')) && !types.has('created')
  return subject.type === 'command' && onlyRemoves ? 'removing a pod needs no choice of node' : undefined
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
export function alternativeText(preview: Decision, node: string): string {
  const [best] = preview.scored
  const rejection = preview.rejected.find((each) => each.node === node)
  const filtered = rejection ? ` It filters out ${node}: ${rejection.reasons.map(reasonText).join(', ')}.` : ''
  if (!best) return `It would have left the pod Pending.${filtered}`
  const tied = preview.scored.filter(({ total }) => total === best.total).map((each) => each.node)
  if (tied.length > 1) return `It would have picked at random among ${listText(tied, 3)}, which tie.${filtered}`
  return `It would have chosen ${best.node}${best.node === node ? ' too' : ''}: ${choiceReason(preview)}.${filtered}`
}
