import type { Decision } from '../../../preload/contract/topics/scheduler.ts'
import { emitRecord, objectKey } from '../../api/machinery/component-record.ts'
import type { Process } from '../../kernel/machine.ts'
import { lengthOf } from '../../text/marked-text.ts'
import {
  describeAttempt,
  nodesShown,
  type AttemptFacts,
  type AttemptHead,
  type NodeResults,
  type Progress,
} from './describe-attempt.ts'
import type { Status } from './framework/status.ts'
import { bestIndexes, nodesMax } from './node-loads.ts'
import type { QueueEntry } from './queue/queue-entry.ts'

/** Adds scheduling attempts to the window's history. */
export class DecisionHistory {
  readonly #process: Process
  readonly #isHeld: () => boolean
  /** Each waiting pod's last recorded failure, with the root span that led to it. */
  readonly #failures = new WeakMap<QueueEntry, string>()

  constructor(process: Process, isHeld: () => boolean) {
    this.#process = process
    this.#isHeld = isHeld
  }

  /** Call under the attempt's span. Returns the function that records how its binding ends. */
  add(head: AttemptHead, facts: AttemptFacts): ((progress: Progress) => void) | undefined {
    const { trace } = this.#process.kernel
    if (!trace.keepsHistory || (head.message !== '' && this.#repeats(facts))) return undefined
    const results = keptResults(facts)
    const record = recorder(this.#process, head, results, trace.current)
    record(undefined, bytesOf(head, results))
    return head.message === '' ? (progress) => record(progress, 200) : undefined
  }

  #repeats({ entry, message, nominatedNode }: AttemptFacts): boolean {
    const { trace } = this.#process.kernel
    const failure = `${trace.userRoot(trace.current)?.id} ${nominatedNode} ${message}`
    const isSame = this.#failures.get(entry) === failure
    this.#failures.set(entry, failure)
    return isSame && !this.#isHeld()
  }
}

/** A function of its own, so that the records' closures do not retain the cycle's state or the process. */
const reader = (head: AttemptHead, results: NodeResults, progress: Progress | undefined) => (): Decision =>
  describeAttempt({ ...head, ...progress }, results)

function recorder(process: Process, head: AttemptHead, results: NodeResults, spanId: number) {
  const victims = head.preemption?.find(({ node }) => node === head.nominatedNode)?.victims ?? []
  const objects = [head.pod, ...victims].map((pod) => objectKey('Pod', pod))
  const key = `${head.uid} ${spanId}`
  return (progress: Progress | undefined, bytes: number): void => {
    const facts = reader(head, results, progress)
    const record = { kind: 'decision', key, process: process.id, objects, facts, bytes, continues: true } as const
    emitRecord(process.kernel.trace, record, spanId)
  }
}

/** Of a large cluster, only the best nodes and the first rejected ones. */
function keptResults({ selection, explained = [] }: AttemptFacts): NodeResults {
  const { feasible, scores, totals, preFilter, nodeToStatus, node } = selection
  const rejected: [string, Status][] = []
  for (const each of nodeToStatus.byNode) if (rejected.push(each) === (node ? nodesMax : nodesShown)) break
  // The picture shows the changes that would help, and not each filter's verdict.
  const common = { preFilter, rejected, explained: node ? [] : explained.map((each) => ({ ...each, verdicts: [] })) }
  if (feasible.length <= nodesShown) return { ...common, feasible, scores, totals }
  const chosen = feasible.findIndex(({ name }) => name === node)
  const indexes = [...new Set([chosen, ...bestIndexes(selection)])]
  const pick = <T>(values: ArrayLike<T>): T[] => indexes.flatMap((index) => values[index] ?? [])
  return {
    ...common,
    feasible: pick(feasible),
    totals: pick(totals),
    scores: scores.map((each) => ({ ...each, raw: pick(each.raw), normalized: pick(each.normalized) })),
  }
}

function bytesOf(head: AttemptHead, results: NodeResults): number {
  const { loads, ranking, message, rules = '', keptOff = '', preemption = [] } = head
  const { feasible, scores, preFilter, explained } = results
  const perNode =
    180 * loads.length + 300 * (ranking?.leads.length ?? 0) + 400 * explained.length + 150 * preemption.length
  const texts = loads.reduce(
    (sum, { obstacle = '' }) => sum + obstacle.length,
    message.length + lengthOf(rules) + lengthOf(keptOff),
  )
  return 900 + texts + 60 * preFilter.length + perNode + scores.length * (150 + 16 * feasible.length)
}
