import { isLoadingParts } from '../host/loading.ts'

const unresponsiveAfterSeconds = 10
const hungAfterSeconds = 60

export interface WatchdogListener {
  onUnresponsive(unresponsive: boolean): void
  onHung(error: Error): void
}

/** Watches the cluster thread's heartbeat. It counts ticks, not time, so that a sleeping computer is not a hang. */
export class Watchdog {
  readonly #listener: WatchdogListener
  readonly #timer = setInterval(() => this.#tick(), 1_000).unref()
  #missed = 0

  constructor(listener: WatchdogListener) {
    this.#listener = listener
  }

  heartbeat(): void {
    if (this.#missed >= unresponsiveAfterSeconds) this.#listener.onUnresponsive(false)
    this.#missed = 0
  }

  stop(): void {
    clearInterval(this.#timer)
  }

  #tick(): void {
    if (isLoadingParts()) return
    if (++this.#missed === unresponsiveAfterSeconds) this.#listener.onUnresponsive(true)
    if (this.#missed < hungAfterSeconds) return
    this.stop()
    this.#listener.onHung(new Error(`the cluster did not respond for ${hungAfterSeconds} seconds and was stopped`))
  }
}
