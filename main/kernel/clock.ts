import type { Freezer } from './freezer.ts'
import type { Kernel, Timer } from './kernel.ts'
import type { HeldTimer, Scope } from './scope.ts'

/**
 * Virtual time for one process. Its timers are cancelled when its scope closes, and run under the span that set them.
 */
export class Clock {
  readonly #kernel: Kernel
  readonly #scope: Scope

  constructor(kernel: Kernel, scope: Scope) {
    this.#kernel = kernel
    this.#scope = scope
  }

  /** Virtual ms since the Unix epoch. */
  now(): number {
    return this.#kernel.now()
  }

  /** Resolves after `delayMs`. Never resolves if the process exits first. */
  sleep(delayMs: number): Promise<void> {
    return new Promise((resolve) => this.after(delayMs, resolve))
  }

  /** Settles as `work` does, or with `fallback` after `limitMs`. Unlike a race with `sleep`, it leaves no timer behind. */
  within<T>(limitMs: number, work: Promise<T>, fallback: T): Promise<T> {
    return new Promise((resolve, reject) => {
      const timer = this.after(limitMs, () => resolve(fallback))
      const cancel = (): void => timer.cancel()
      work.then(resolve, reject)
      work.then(cancel, cancel)
    })
  }

  /** Calls `fn` once after `delayMs`, under the current span. */
  after(delayMs: number, fn: () => void): Timer {
    return this.#owned(delayMs, fn, this.#kernel.trace.current)
  }

  /** Calls `fn` once after `delayMs`, outside any span: for heartbeats and resyncs, which no request caused. */
  afterUncaused(delayMs: number, fn: () => void): Timer {
    return this.#owned(delayMs, fn, 0)
  }

  /**
   * Calls `fn` every `periodMs`, starting after one period. A function is called for each period, which allows jitter.
   */
  every(periodMs: number | (() => number), fn: () => void): Timer {
    const period = typeof periodMs === 'function' ? periodMs : () => periodMs
    let stopped = false
    let timer: Timer
    const arm = (): void => {
      timer = this.afterUncaused(period(), () => {
        if (stopped) return
        arm()
        fn()
      })
    }
    arm()
    return {
      cancel: () => {
        stopped = true
        timer.cancel()
      },
    }
  }

  #owned(delayMs: number, fn: () => void, cause: number): Timer {
    if (this.#scope.closed) return never
    const timer = new OwnedTimer(this.#scope, fn)
    timer.event = this.#kernel.schedule(delayMs, timer.fire, cause)
    this.#scope.hold(timer)
    return timer
  }
}

const never: Timer = { cancel: () => {} }

/** A timer that its process's scope tracks until it fires. */
class OwnedTimer implements Timer, HeldTimer {
  event: Timer = never
  previous: HeldTimer | undefined
  next: HeldTimer | undefined
  readonly #scope: Scope
  readonly #fn: () => void

  constructor(scope: Scope, fn: () => void) {
    this.#scope = scope
    this.#fn = fn
  }

  readonly fire = (): void => {
    const { freezer } = this.#scope
    if (freezer) this.#defer(freezer)
    else this.#run()
  }

  #defer(freezer: Freezer): void {
    let isCancelled = false
    this.event = { cancel: () => void (isCancelled = true) }
    freezer.defer(() => isCancelled || this.#run())
  }

  #run(): void {
    this.#scope.release(this)
    this.#fn()
  }

  cancel(): void {
    this.#scope.release(this)
    this.event.cancel()
  }
}
