import { EventQueue, ScheduledEvent } from './event-queue.ts'

/** A delay up to this is latency, and is skipped. A longer one is a timer, and waits for the clock. */
export const latencyMaxMs = 40
/** The budget of skipped time and events for one input. Beyond it, an endless loop has to wait for the clock. */
const skippedMaxMs = 3_000
const eventsMax = 50_000

/**
 * Events that run without advancing the clock: an input to a paused kernel, and the events that it causes. The skipped
 * delays still determine their order.
 */
export class InstantQueue {
  readonly #queue = new EventQueue()
  #skippedMs = 0
  #deadline = 0
  #eventsLeft = 0

  get size(): number {
    return this.#queue.size
  }

  renewBudget(): void {
    this.#deadline = this.#skippedMs + skippedMaxMs
    this.#eventsLeft = eventsMax
  }

  accepts(delayMs: number): boolean {
    return delayMs <= latencyMaxMs && this.#skippedMs < this.#deadline && this.#eventsLeft > 0
  }

  push(delayMs: number, sequence: number, cause: number, run: () => void): ScheduledEvent {
    const event = new ScheduledEvent(this.#queue, this.#skippedMs + Math.max(0, delayMs), sequence, cause, run)
    this.#queue.push(event)
    return event
  }

  /** The queue must not be empty. */
  take(): Pick<ScheduledEvent, 'cause' | 'context'> & { readonly run: () => void } {
    const next = this.#queue.peek()!
    this.#skippedMs = next.time
    this.#eventsLeft--
    return { cause: next.cause, context: next.context, run: this.#queue.take(next) }
  }
}
