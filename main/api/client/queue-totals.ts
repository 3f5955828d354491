import type { DurationHistogram, WorkQueueMetrics } from '../../../preload/contract/topics/controllers.ts'

/** Sums the metrics of queues that have the same name. */
export function queueTotals(queues: readonly WorkQueueMetrics[]): WorkQueueMetrics[] {
  const byName = new Map<string, WorkQueueMetrics>()
  for (const queue of queues) {
    const known = byName.get(queue.name)
    byName.set(queue.name, known ? sumMetrics(known, queue) : queue)
  }
  return [...byName.values()]
}

function sumMetrics(a: WorkQueueMetrics, b: WorkQueueMetrics): WorkQueueMetrics {
  return {
    name: a.name,
    depth: a.depth + b.depth,
    processing: a.processing + b.processing,
    waiting: a.waiting + b.waiting,
    adds: a.adds + b.adds,
    retries: a.retries + b.retries,
    queueDuration: sumDurations(a.queueDuration, b.queueDuration),
    workDuration: sumDurations(a.workDuration, b.workDuration),
    unfinishedMs: a.unfinishedMs + b.unfinishedMs,
    longestRunningMs: Math.max(a.longestRunningMs, b.longestRunningMs),
  }
}

function sumDurations(a: DurationHistogram, b: DurationHistogram): DurationHistogram {
  return {
    count: a.count + b.count,
    sum: a.sum + b.sum,
    max: Math.max(a.max, b.max),
    counts: a.counts.map((count, index) => count + b.counts[index]!),
  }
}
