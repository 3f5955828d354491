import { Freezer } from './freezer.ts'
import type { Kernel } from './kernel.ts'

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
  #freezer: Freezer | undefined
  #parent: Scope | undefined

  /** Set while timers and messages for this scope must be deferred. */
  get freezer(): Freezer | undefined {
    return this.#freezer ?? this.#parent?.freezer
  }

  /** When its process got SIGSTOP, if it has not continued. */
  get frozenAt(): number | undefined {
    return this.freezer?.stoppedAt
  }

  freeze(kernel: Kernel): void {
    if (this.closed) return
    this.#freezer ??= new Freezer(kernel, () => (this.#freezer = undefined))
    this.#freezer.stoppedAt ??= kernel.now()
  }

  thaw(): void {
    this.freezer?.thaw()
  }

  /** Makes this scope freeze whenever `parent` does. */
  freezeWith(parent: Scope): void {
    this.#parent = parent
  }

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
    child.#parent = this
    const forget = this.onClose(() => child.close())
    child.onClose(forget)
    return child
  }

  close(): void {
    const ends = this.#cleanups
    if (!ends) return
    this.#cleanups = undefined
    this.#freezer?.discard()
    this.#freezer = this.#parent = undefined
    for (let timer = this.#newestTimer; timer; timer = this.#newestTimer) {
      this.release(timer)
      timer.cancel()
    }
    for (const end of [...ends].reverse()) end()
  }
}
