import type { Decision, FilterVerdict, NodeExplanation } from '../../../preload/contract/topics/scheduler.ts'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { choiceReason } from '../../../main/api/machinery/decision-reason.ts'
import { withRepeats, type Repeated } from '../now/repeats.ts'

/** Attempts are alike if the same pod had the same outcome, for the same reason. */
const factsOf = ({ uid, outcome, node, message }: Decision): unknown[] => [uid, outcome, node, message]

/** Counts the repeats in a log whose newest decision is first. */
export const decisionLines = (log: readonly Decision[]): Repeated<Decision>[] => withRepeats(log, factsOf)

/** Returns the key of the line that counts a decision. */
export const lineKeyOf = (decision: Decision): string => decisionLines([decision])[0]!.likeness

export function outcomeMark(outcome: Decision['outcome']): HealthMark {
  return { bound: 'running', binding: 'pending', waiting: 'pending', unschedulable: 'failed', error: 'failed' }[
    outcome
  ] as HealthMark
}

export function outcomeText(decision: Decision): string {
  switch (decision.outcome) {
    case 'bound':
      return `Bound to ${decision.node}: ${choiceReason(decision)}.`
    case 'binding':
      return `Being bound to ${decision.node}.`
    case 'waiting':
      return `Waiting in the Permit phase for ${decision.node}: ${decision.message}`
    case 'unschedulable':
      return decision.message || 'No node is feasible.'
    case 'error':
      return decision.message || 'The attempt failed.'
  }
}

/** The score plugins, in order. */
export function scoringPlugins(decision: Decision): readonly string[] {
  return decision.scored[0]?.plugins.map((plugin) => plugin.plugin) ?? []
}

/** The filter plugins that were not skipped on every node, in order. */
export function appliedFilters(nodes: readonly NodeExplanation[]): readonly string[] {
  const plugins = nodes[0]?.verdicts.map(({ plugin }) => plugin) ?? []
  return plugins.filter((plugin) =>
    nodes.some(({ verdicts }) => verdicts.some((each) => each.plugin === plugin && each.verdict !== 'skipped')),
  )
}

export function filterResultMark({ verdict }: FilterVerdict): HealthMark {
  return { passed: 'running', skipped: 'completed', rejected: 'failed' }[verdict] as HealthMark
}

export function filterResultText({ verdict, reasons, resolvable }: FilterVerdict): string {
  if (verdict === 'passed') return 'passes'
  if (verdict === 'skipped') return 'has nothing to check for this pod'
  return `${reasons.join('; ')}${resolvable ? ' (preemption might help)' : ''}`
}

/** Splits `NodeResourcesFit` into words, so that a column header can wrap. */
export function shortPluginName(plugin: string): string {
  return plugin.replace(/([a-z])([A-Z])/g, '$1 $2')
}

/** Describes which queue an unscheduled pod is in and which events requeue it. Undefined if it is not queued. */
export function requeueText({ queue, wakes }: Decision): string | undefined {
  if (!queue || queue === 'none') return undefined
  if (queue === 'backoff') return 'It is retried after a backoff.'
  if (queue === 'active') return 'It is retried immediately.'
  const events = (wakes ?? [])
    .filter((each) => each.events.length > 0)
    .map(({ plugin, events: names }) => `${plugin}: ${names.join(', ')}`)
  return events.length === 0
    ? 'It waits in the unschedulable queue.'
    : `It waits in the unschedulable queue for one of these events (${events.join('; ')}).`
}
