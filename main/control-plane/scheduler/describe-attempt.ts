import type {
  Decision,
  NodeExplanation,
  NodeLoad,
  PreemptionTrial,
  Ranking,
} from '../../../preload/contract/topics/scheduler.ts'
import { rejectedNodes } from '../../api/machinery/node-fit.ts'
import type { Prose } from '../../text/marked-text.ts'
import type { Selection } from './cycle.ts'
import type { Status } from './framework/status.ts'
import { computeOf } from './node-loads.ts'
import type { QueueEntry } from './queue/queue-entry.ts'

export const nodesShown = 40

/** What the scheduler knows at the end of a scheduling cycle. */
export interface AttemptFacts {
  readonly time: number
  readonly entry: QueueEntry
  readonly profile: string
  readonly loads: readonly NodeLoad[]
  readonly nodeCount: number
  readonly selection: Selection
  readonly outcome: Decision['outcome']
  readonly message: string
  readonly nominatedNode: string
  readonly explained?: readonly NodeExplanation[]
  readonly ranking?: Ranking | undefined
  readonly rules?: Prose | undefined
  readonly keptOff?: Prose | undefined
  readonly preemption?: readonly PreemptionTrial[] | undefined
}

/** How an attempt went on. */
export type Progress = Pick<Decision, 'outcome' | 'message' | 'endedAt' | 'queue' | 'wakes'>

/** The parts of a decision that are cheap to copy. It holds no API object. */
export type AttemptHead = Omit<Decision, 'rejected' | 'scored' | 'more' | 'preFilter' | 'explained'>

/** The results for all nodes or for some. `feasible`, `totals` and each plugin's scores are parallel. */
export interface NodeResults extends Pick<Selection, 'scores' | 'totals' | 'preFilter'> {
  readonly feasible: readonly { readonly name: string }[]
  readonly rejected: Iterable<readonly [string, Status]>
  readonly explained: readonly NodeExplanation[]
}

export function headOf(id: number, facts: AttemptFacts): AttemptHead {
  const { time, selection, entry } = facts
  const { info } = entry
  return {
    id,
    time,
    pod: `${info.namespace}/${info.pod.metadata.name}`,
    uid: info.uid,
    attempt: entry.attempts,
    profile: facts.profile,
    priority: info.priority,
    requests: computeOf(info.requests),
    loads: facts.loads,
    waitedMs: time - entry.timestamp,
    outcome: facts.outcome,
    node: selection.node,
    message: facts.message,
    nodeCount: facts.nodeCount,
    evaluated: selection.evaluated,
    feasible: selection.feasible.length,
    nominatedNode: facts.nominatedNode,
    endedAt: undefined,
    ...(facts.ranking && { ranking: facts.ranking }),
    ...(facts.rules && { rules: facts.rules }),
    ...(facts.keptOff && { keptOff: facts.keptOff }),
    ...(facts.preemption && { preemption: facts.preemption }),
  }
}

export function resultsOf({ selection, explained = [] }: AttemptFacts): NodeResults {
  const { feasible, scores, totals, preFilter, nodeToStatus } = selection
  return { feasible, scores, totals, preFilter, rejected: nodeToStatus.byNode, explained }
}

export function describeAttempt(head: AttemptHead, results: NodeResults): Decision {
  const { feasible, totals, scores } = results
  const scored = feasible
    .map(({ name }, index) => ({ node: name, total: totals[index] ?? 0, index }))
    .sort((a, b) => b.total - a.total || Number(b.node === head.node) - Number(a.node === head.node))
    .slice(0, nodesShown)
  const rejected = [...results.rejected].slice(0, nodesShown)
  return {
    ...head,
    rejected: rejected.map(([node, status]) => ({
      node,
      plugin: status.plugin ?? '',
      reasons: status.reasons,
      resolvable: status.code === 'Unschedulable',
    })),
    scored: scored.map(({ node, total, index }) => ({
      node,
      total,
      plugins: scores.map(({ plugin, weight, raw, normalized }) => ({
        plugin,
        weight,
        raw: raw[index]!,
        normalized: normalized[index]!,
        weighted: normalized[index]! * weight,
      })),
    })),
    more: { rejected: head.evaluated - head.feasible - rejected.length, scored: head.feasible - scored.length },
    preFilter: results.preFilter.map(({ plugin, status, nodeNames }) => ({
      plugin,
      status: preFilterText(status),
      ...(nodeNames && { nodes: [...nodeNames].slice(0, nodesShown) }),
    })),
    explained: [
      ...results.explained.filter(({ failures }) => failures.length === 0),
      ...rejectedNodes(results.explained, head.requests),
    ],
  }
}

function preFilterText(status: Status | undefined): string {
  if (!status) return 'success'
  return status.code === 'Skip' ? 'skipped' : status.reasons.join(', ')
}
