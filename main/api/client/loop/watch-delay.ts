import type { Timer } from '../../../kernel/kernel.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { StoreEvent } from '../object-store.ts'

interface Delayed {
  readonly event: StoreEvent
  readonly arrivedAt: number
  readonly cause: number
  readonly deliver: () => void
}

/** Delivers one loop's watch events late, in their order and in their traces. */
export class WatchDelay {
  delayMs = 0
  /** Oldest first. */
  readonly undelivered = new Set<Delayed>()
  readonly #host: Pick<Process, 'kernel' | 'clock'>
  #timer: Timer | undefined

  constructor(host: Pick<Process, 'kernel' | 'clock'>) {
    this.#host = host
  }

  add(event: StoreEvent, deliver: () => void): void {
    const { kernel, clock } = this.#host
    this.undelivered.add({ event, deliver, arrivedAt: kernel.now(), cause: kernel.trace.current })
    this.#timer ??= clock.afterUncaused(this.delayMs, () => this.deliverDue())
  }

  deliverDue(): void {
    const { kernel, clock } = this.#host
    this.#timer?.cancel()
    this.#timer = undefined
    for (const next of this.undelivered) {
      const waitMs = next.arrivedAt + this.delayMs - kernel.now()
      if (waitMs > 0) return void (this.#timer = clock.afterUncaused(waitMs, () => this.deliverDue()))
      this.undelivered.delete(next)
      kernel.trace.current = next.cause
      next.deliver()
    }
  }
}
