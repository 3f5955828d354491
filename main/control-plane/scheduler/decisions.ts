import type {
  Decision,
  NodeExplanation,
  NodeLoad,
  PreemptionTrial,
} from '../../../preload/contract/topics/scheduler.ts'
import type { Selection } from './cycle.ts'
import { computeOf } from './node-loads.ts'
import type { QueueEntry } from './queue/queue-entry.ts'

const decisionsKept = 100
const waitingKept = 100
export const nodesShown = 40

/** How an attempt went on. */
export type Progress = Pick<Decision, 'outcome' | 'message' | 'endedAt' | 'queue' | 'wakes'>

interface Attempt {
  readonly uid: string
  readonly decision: () => Decision
  made: Decision | undefined
  outcome: Progress
}

const decisionOf = (record: Attempt): Decision => ({ ...(record.made ??= record.decision()), ...record.outcome })

/** A bounded log of the latest scheduling attempts. Each is converted to plain values only when it is read. */
export class DecisionLog {
  readonly #decisions: Attempt[] = []
  /** The last attempts of pods that still wait, after they have left the log. */
  readonly #waiting = new Map<string, Attempt>()
  readonly #isQueued: (uid: string) => boolean
  #next = 1

  constructor(isQueued: (uid: string) => boolean) {
    this.#isQueued = isQueued
  }

  /** Records an attempt, and returns a function that updates its outcome. */
  add(facts: {
    readonly time: number
    readonly entry: QueueEntry
    readonly profile: string
    readonly byUser: boolean
    readonly loads: readonly NodeLoad[]
    readonly nodeCount: number
    readonly selection: Selection
    readonly outcome: Decision['outcome']
    readonly message: string
    readonly nominatedNode: string
    readonly explained?: readonly NodeExplanation[]
    readonly preemption?: readonly PreemptionTrial[] | undefined
  }): (change: Progress) => void {
    const id = this.#next++
    const { attempts, timestamp, info } = facts.entry
    const outcome: Progress = { outcome: facts.outcome, message: facts.message, endedAt: undefined }
    const record = {
      uid: info.uid,
      decision: () =>
        describe(id, facts, attempts, facts.time - timestamp, `${info.namespace}/${info.pod.metadata.name}`, info.uid),
      made: undefined,
      outcome,
    }
    this.#decisions.push(record)
    this.#waiting.delete(info.uid)
    if (this.#decisions.length > decisionsKept) this.#retire(this.#decisions.shift()!)
    return (change) => {
      record.outcome = { ...record.outcome, ...change }
    }
  }

  /** The newest attempt for a pod. */
  newestOf(uid: string): Decision | undefined {
    const record = this.#decisions.findLast((each) => each.uid === uid)
    return record && decisionOf(record)
  }

  /** Newest first. */
  list(): Decision[] {
    const waiting = [...this.#waiting.values()].filter(({ uid }) => this.#isQueued(uid))
    return [...waiting, ...this.#decisions].map(decisionOf).reverse()
  }

  #retire(record: Attempt): void {
    if (!this.#isQueued(record.uid) || this.#decisions.some(({ uid }) => uid === record.uid)) return
    this.#waiting.set(record.uid, record)
    if (this.#waiting.size > waitingKept) this.#waiting.delete(this.#waiting.keys().next().value!)
  }
}

/** An attempt that was not made. */
export function previewOf(facts: Parameters<DecisionLog['add']>[0]): Decision {
  const { attempts, timestamp, info } = facts.entry
  return describe(
    0,
    facts,
    attempts + 1,
    facts.time - timestamp,
    `${info.namespace}/${info.pod.metadata.name}`,
    info.uid,
  )
}

function describe(
  id: number,
  facts: Parameters<DecisionLog['add']>[0],
  attempt: number,
  waitedMs: number,
  pod: string,
  uid: string,
): Decision {
  const { selection } = facts
  const isChosen = (index: number): number => Number(selection.feasible[index]!.name === selection.node)
  const order = selection.totals
    .map((_, index) => index)
    .sort((a, b) => selection.totals[b]! - selection.totals[a]! || isChosen(b) - isChosen(a))
  const feasible = order.length > 0 ? order : selection.feasible.map((_, index) => index)
  const rejected = [...selection.nodeToStatus.byNode]
  return {
    id,
    time: facts.time,
    pod,
    uid,
    attempt,
    profile: facts.profile,
    byUser: facts.byUser,
    requests: computeOf(facts.entry.info.requests),
    loads: facts.loads,
    waitedMs,
    outcome: facts.outcome,
    node: selection.node,
    message: facts.message,
    nodeCount: facts.nodeCount,
    evaluated: selection.evaluated,
    feasible: selection.feasible.length,
    rejected: rejected.slice(0, nodesShown).map(([node, status]) => ({
      node,
      plugin: status.plugin ?? '',
      reasons: status.reasons,
      resolvable: status.code === 'Unschedulable',
    })),
    scored: feasible.slice(0, nodesShown).map((index) => ({
      node: selection.feasible[index]!.name,
      total: selection.totals[index] ?? 0,
      plugins: selection.scores.map(({ plugin, weight, raw, normalized }) => ({
        plugin,
        weight,
        raw: raw[index]!,
        normalized: normalized[index]!,
        weighted: normalized[index]! * weight,
      })),
    })),
    more: { rejected: Math.max(0, rejected.length - nodesShown), scored: Math.max(0, feasible.length - nodesShown) },
    nominatedNode: facts.nominatedNode,
    endedAt: undefined,
    preFilter: selection.preFilter.map(({ plugin, status, nodeNames }) => ({
      plugin,
      status: status ? (status.code === 'Skip' ? 'skipped' : status.reasons.join(', ')) : 'success',
      ...(nodeNames && { nodes: [...nodeNames].slice(0, nodesShown) }),
    })),
    explained: [...(facts.explained ?? [])].sort((a, b) => a.changes.length - b.changes.length),
    ...(facts.preemption && { preemption: facts.preemption }),
  }
}
