import {
  controllerReconciles,
  type ControllerView,
  type DurationHistogram,
  type Reconcile,
} from '../../../preload/contract/topics/controllers.ts'
import type { Process } from '../../kernel/machine.ts'
import { shortText } from '../../kernel/short-text.ts'
import { Tally } from '../../kernel/tally.ts'
import { durationBoundsSeconds } from './work-queue.ts'

const kind = { ...controllerReconciles, bounds: durationBoundsSeconds.map((seconds) => seconds * 1_000) }
const causeLengthMax = 300

/** Counts one controller's reconciles, for its dashboard and for `workqueue_work_duration_seconds`. */
export class ReconcileCounts {
  readonly #controller: string
  readonly #tally: Tally<'controller' | 'result', 'key' | 'cause'>
  #longestMs = 0

  /** Without `keepsMinutes`, there are only totals. */
  constructor({ kernel, machine, scope }: Process, controller: string, keepsMinutes: boolean) {
    this.#controller = controller
    this.#tally = keepsMinutes
      ? kernel.tallies.open(kind, machine.name, scope)
      : new Tally(kind, kernel.trace, undefined)
  }

  add({ key, durationMs, span, error }: Reconcile, isConflict: boolean): void {
    const result = error === undefined ? 'done' : isConflict ? 'conflict' : 'failed'
    const cause = result === 'failed' ? shortText(error!, causeLengthMax) : ''
    this.#tally.add({ controller: this.#controller, result, key, cause }, durationMs, span)
    this.#longestMs = Math.max(this.#longestMs, durationMs)
  }

  results(): Pick<ControllerView, 'reconciles' | 'failures' | 'conflicts'> {
    const results = { reconciles: 0, failures: 0, conflicts: 0 }
    for (const { labels, count } of this.#tally.totals()) {
      results.reconciles += count
      if (labels.result !== 'done') results.failures += count
      if (labels.result === 'conflict') results.conflicts += count
    }
    return results
  }

  durations(): DurationHistogram {
    const all = { count: 0, sum: 0, max: this.#longestMs, counts: kind.bounds.map(() => 0) }
    for (const { count, sum, buckets } of this.#tally.totals()) {
      all.count += count
      all.sum += sum
      buckets.forEach((each, index) => (all.counts[index]! += each))
    }
    return all
  }
}
