/** A node of a scope's doubly linked list of timers. */
export interface HeldTimer {
  cancel(): void
  previous: HeldTimer | undefined
  next: HeldTimer | undefined
}

/**
 * A lifetime. Each resource registers a cleanup function with the scope that owns it. Closing the scope runs them,
 * newest first.
 */
export class Scope {
  #cleanups: Set<() => void> | undefined = new Set()
  #newestTimer: HeldTimer | undefined

  get closed(): boolean {
    return this.#cleanups === undefined
  }

  /** Runs `end` when the scope closes, or at once if it already has. Returns a function that unregisters it. */
  onClose(end: () => void): () => void {
    if (!this.#cleanups) {
      end()
      return () => {}
    }
    this.#cleanups.add(end)
    return () => this.#cleanups?.delete(end)
  }

  /**
   * Cancels the timer when the scope closes, before other cleanup. Cheaper than `onClose`, which matters because timers
   * are numerous. Call only while the scope is open.
   */
  hold(timer: HeldTimer): void {
    timer.next = this.#newestTimer
    if (timer.next) timer.next.previous = timer
    this.#newestTimer = timer
  }

  /** Does nothing for a timer that is not held. */
  release(timer: HeldTimer): void {
    const { previous, next } = timer
    if (previous) previous.next = next
    else if (this.#newestTimer === timer) this.#newestTimer = next
    if (next) next.previous = previous
    timer.previous = timer.next = undefined
  }

  /** A scope that closes with this one. */
  child(): Scope {
    const child = new Scope()
    const forget = this.onClose(() => child.close())
    child.onClose(forget)
    return child
  }

  close(): void {
    const ends = this.#cleanups
    if (!ends) return
    this.#cleanups = undefined
    for (let timer = this.#newestTimer; timer; timer = this.#newestTimer) {
      this.release(timer)
      timer.cancel()
    }
    for (const end of [...ends].reverse()) end()
  }
}
