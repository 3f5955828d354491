import { RunDigest } from './digest.ts'
import { EventQueue, ScheduledEvent, type EventContext } from './event-queue.ts'
import { HostReadings } from './host-readings.ts'
import type { Host, HostThread } from './host.ts'
import { InputLog, type RecordedInput } from './input-log.ts'
import { InstantQueue } from './instant-queue.ts'
import { NoteLog } from './not-simulated.ts'
import { RandomSource, type StartRandomness } from './random.ts'
import { Tallies } from './tally.ts'
import { Trace } from './trace.ts'

/** A handle on a scheduled event. Cancelling twice, or after it ran, does nothing. */
export interface Timer {
  cancel(): void
}

export interface KernelOptions {
  readonly host: Host
  readonly seed: number
  readonly randomness?: StartRandomness
  /** Virtual time at which the run starts, in ms since the epoch. */
  readonly epoch: number
  /** See `Trace.keepsHistory`. Default true. */
  readonly keepsHistory?: boolean | undefined
}

/** A replay may run on a busier host than the original did. */
const replaySlack = 3

/**
 * The discrete-event loop. It runs one due event, drains the microtasks that this caused, and takes the next.
 *
 * Invariants: (1) time never goes back; (2) events run in (time, sequence) order, instant ones first; (3) no simulation
 * code runs between events, so `trace.current` is always the cause of the running code; (4) external data enters only
 * as a recorded input or host reading; (5) the wall clock orders nothing, and a pacer only sets how far to run. The
 * order of events therefore follows from the seed, the starting state (epoch, entropy, keys and disks), the inputs and
 * the readings. The seed and inputs alone are not enough.
 */
export class Kernel {
  readonly random: RandomSource
  readonly trace: Trace
  readonly tallies: Tallies
  readonly inputs = new InputLog()
  readonly readings = new HostReadings()
  /** Covers when each event was scheduled for and ran, and its cause. Components add what they produce. */
  readonly digest = new RunDigest()
  /** The limits of the simulation that this run has met. */
  readonly notes = new NoteLog(() => this.#now)
  beforeEvent: (() => void) | undefined
  /** Is told the fingerprint of each signing key or token that a program draws at random. It must change nothing. */
  onGeneratedSecret: ((fingerprint: string) => void) | undefined
  readonly #host: Host
  readonly #queue = new EventQueue()
  readonly #instantQueue = new InstantQueue()
  readonly #held = new Set<Promise<unknown>>()
  #now: number
  #sequence = 0
  #instant = false
  #executed = 0
  #limit = -Infinity
  #budget = Infinity
  #stop: (() => boolean) | undefined
  #running: { promise: Promise<void>; resolve: () => void; reject: (reason: unknown) => void } | undefined
  /** Only observers read it, so it is no part of the digest. */
  context: EventContext | undefined
  #failure: { readonly error: unknown } | undefined
  #onInput: (() => void) | undefined
  #onFault: (error: unknown) => void

  constructor(options: KernelOptions) {
    this.#host = options.host
    this.#now = options.epoch
    this.random = new RandomSource(options.seed, options.randomness)
    this.trace = new Trace(() => this.#now, { keepsHistory: options.keepsHistory })
    this.tallies = new Tallies(() => this.#now, this.trace)
    this.#onFault = (error) => {
      throw error
    }
  }

  /** Virtual time of the event being run, in ms since the epoch (fractions allowed). */
  now(): number {
    return this.#now
  }

  /** How many events have run. With the same seed and inputs, event n is the same event. */
  get executed(): number {
    return this.#executed
  }

  get isRunning(): boolean {
    return this.#running !== undefined
  }

  /** The number of scheduled events. */
  get pending(): number {
    return this.#queue.size
  }

  /**
   * Whether an instant input caused the running event. If so, the clock does not advance, and latencies are skipped.
   */
  get instant(): boolean {
    return this.#instant && this.#instantQueue.accepts(0)
  }

  get hasInstantEvents(): boolean {
    return this.#instantQueue.size > 0
  }

  /** When the next event is due, or undefined when nothing is scheduled. */
  nextTime(): number | undefined {
    return this.#queue.peek()?.time
  }

  /**
   * Runs `fn` after `delayMs` of virtual time, under the span `cause`. With 0, it runs after the events that are
   * already due.
   */
  schedule(delayMs: number, fn: () => void, cause: number = this.trace.current): Timer {
    return this.scheduleAt(this.#now + (delayMs > 0 ? delayMs : 0), fn, cause)
  }

  /** Like `schedule`, at an absolute time; a time in the past counts as now. */
  scheduleAt(time: number, fn: () => void, cause: number = this.trace.current): Timer {
    if (!this.#instant || !this.#instantQueue.accepts(time - this.#now)) return this.scheduleOnClock(time, fn, cause)
    this.digest.addTime(time)
    return this.#inContext(this.#instantQueue.push(time - this.#now, this.#sequence++, cause, fn))
  }

  /** Like `scheduleAt`, but never instant: it waits while the clock is paused. */
  scheduleOnClock(time: number, fn: () => void, cause: number = this.trace.current): Timer {
    this.digest.addTime(time)
    return this.#inContext(this.#enqueue(time, fn, cause))
  }

  #inContext(event: ScheduledEvent): Timer {
    if (this.context && !this.context.end) event.context = this.context
    return event
  }

  #enqueue(time: number, fn: () => void, cause: number): ScheduledEvent {
    const event = new ScheduledEvent(this.#queue, time > this.#now ? time : this.#now, this.#sequence++, cause, fn)
    this.#queue.push(event)
    return event
  }

  /**
   * Enters an external input: `fn` runs as an event at `time`, or now if that has passed. `label` and `data` are
   * recorded when it runs, so that a replay can apply it at the same event.
   */
  input(label: string, data: unknown, fn: () => void, time: number = this.#now): Timer {
    // Not in the digest yet: a replay does not know when the input arrived, only when it ran.
    const timer = this.#enqueue(
      time,
      () => {
        this.inputs.record({ index: this.#executed - 1, time: this.#now, label, data })
        fn()
      },
      0,
    )
    this.#onInput?.()
    return timer
  }

  /** Enters an input that runs, with the events that it causes, ahead of all others and without advancing the clock. */
  instantInput(label: string, data: unknown, fn: () => void): void {
    this.#instantQueue.push(0, this.#sequence++, 0, () => {
      this.inputs.record({ index: this.#executed - 1, time: this.#now, label, data, instant: true })
      this.#instantQueue.renewBudget()
      fn()
    })
    this.#onInput?.()
  }

  /** Replays recorded inputs through `apply`, each at its original event number. */
  replay(inputs: Iterable<RecordedInput, void>, apply: (input: RecordedInput) => void): void {
    this.inputs.startReplay(inputs, apply)
  }

  /** Blocks the simulation until `promise` settles: for real I/O whose virtual duration is already decided. */
  hold(promise: Promise<unknown>): void {
    this.#held.add(promise)
    const release = (): void => {
      this.#held.delete(promise)
    }
    promise.then(release, release)
  }

  /** Like `hold`, for at most `wallMs`. The caller must record whether it timed out, as a reading or an input. */
  holdAtMost(promise: Promise<unknown>, wallMs: number): void {
    if (this.readings.replaying) return
    this.hold(
      new Promise<void>((resolve) => {
        const cancel = this.#host.wallWait(wallMs, resolve)
        void promise.then(cancel, cancel).then(resolve)
      }),
    )
  }

  /** Measures wall time, only to limit embedded engines that keep the host busy. Call it inside a host reading. */
  stopwatch(): () => number {
    const start = this.#host.wallNow()
    return () => Math.max(0, this.#host.wallNow() - start)
  }

  /** See `Host.watchdog`. */
  watchdog<T>(limitMs: number, run: (expired: () => boolean) => T): T | undefined {
    const { readings } = this
    const subject = 'a program that ran into its time limit'
    const result = this.#host.watchdog(readings.replaying ? limitMs * replaySlack : limitMs, (expired) =>
      run(() => readings.take(subject, expired, false)),
    )
    return readings.take(`the end of ${subject}`, () => result === undefined, false) ? undefined : result
  }

  /** See `Host.engineStackBytes`. */
  get engineStackBytes(): number | undefined {
    return this.#host.engineStackBytes
  }

  /** Starts a host thread for work that would block this one. Callers `hold` the kernel until it replies. */
  thread(source: string, name?: string): HostThread {
    return this.#host.thread(source, name)
  }

  /** See `Host.reserveMemory`. Callers `hold` the kernel until it settles, and record the outcome as a reading. */
  reserveMemory(): Promise<() => void> {
    return this.#host.reserveMemory?.() ?? Promise.resolve(() => {})
  }

  /**
   * Runs all events due up to and including `time`, then sets the clock to `time`. Stops early after `budget` events,
   * or when `stop` returns true after an event. Rejects with an event's exception.
   */
  runUntil(time: number, budget = Infinity, stop?: () => boolean): Promise<void> {
    if (this.#running) throw new Error(`kernel is already running until ${this.#limit}, asked for ${time}`)
    this.#limit = time
    this.#budget = budget
    this.#stop = stop
    let resolve!: () => void
    let reject!: (reason: unknown) => void
    const promise = new Promise<void>((yes, no) => {
      resolve = yes
      reject = no
    })
    this.#running = { promise, resolve, reject }
    this.#host.turns(this.#turn)
    return promise
  }

  /** Ends the run in progress after the current event. */
  interrupt(): void {
    this.#budget = 0
  }

  /** Like `interrupt`, and resolves when the run has ended. Its failure goes to the caller that started it. */
  async halt(): Promise<void> {
    while (this.#running) {
      this.interrupt()
      await this.#running.promise.catch(() => {})
    }
  }

  /** Runs for `durationMs` of virtual time. */
  runFor(durationMs: number): Promise<void> {
    return this.runUntil(this.#now + durationMs)
  }

  /** Runs until `unfinished()` returns false after an event. Throws if `limitMs` of virtual time pass first. */
  async runWhile(unfinished: () => boolean, limitMs: number, what = 'the condition'): Promise<void> {
    if (!unfinished()) return
    await this.runUntil(this.#now + limitMs, Infinity, () => !unfinished())
    if (unfinished()) {
      throw new Error(`virtual time ran out: ${what} was not met within ${limitMs} ms (at event ${this.#executed})`)
    }
  }

  /** Runs the kernel until `promise` settles, and returns its value. Throws after `limitMs` of virtual time. */
  async settle<T>(promise: Promise<T>, limitMs = 600_000): Promise<T> {
    let settled = false
    const mark = (): void => {
      settled = true
    }
    promise.then(mark, mark)
    await Promise.resolve()
    await this.runWhile(() => !settled, limitMs, 'the awaited promise')
    return promise
  }

  /** Calls `wake` whenever an input arrives, so that an idle pacer resumes. */
  onInput(wake: () => void): void {
    this.#onInput = wake
  }

  /**
   * Sets the handler for an exception that escapes an event. By default it fails the run. A live lab logs it and
   * continues.
   */
  onFault(handler: (error: unknown) => void): void {
    this.#onFault = handler
  }

  readonly #turn = (): boolean => {
    if (this.#failure) return this.#finish()
    if (this.#held.size > 0) {
      void Promise.allSettled([...this.#held]).then(() => this.#host.turns(this.#turn))
      return false
    }
    if (this.#budget <= 0 || this.#stop?.()) return this.#finish()
    const replayed = this.inputs.due(this.#executed)
    if (replayed) {
      if (replayed.time > this.#limit) return this.#finish()
      this.#advance(replayed.time, 0, replayed.instant)
      if (replayed.instant) this.#instantQueue.renewBudget()
      this.#guard(() => this.inputs.apply(replayed))
      return true
    }
    if (this.hasInstantEvents) {
      const { cause, context, run } = this.#instantQueue.take()
      this.#advance(this.#now, cause, true, context)
      this.#guard(run)
      return true
    }
    const next = this.#queue.peek()
    if (!next || next.time > this.#limit) {
      if (this.#limit > this.#now && this.#limit !== Infinity) this.#now = this.#limit
      return this.#finish()
    }
    const run = this.#queue.take(next)
    this.#advance(next.time, next.cause, false, next.context)
    this.#guard(run)
    return true
  }

  #advance(time: number, cause: number, instant = false, context?: EventContext): void {
    this.beforeEvent?.()
    this.#instant = instant
    if (time > this.#now) this.#now = time
    this.digest.addTime(this.#now)
    this.digest.addInteger(cause)
    this.#executed++
    this.#budget--
    this.trace.current = cause
    this.context = context
  }

  #guard(run: () => void): void {
    try {
      run()
    } catch (error) {
      try {
        this.#onFault(error)
      } catch (fatal) {
        this.#failure = { error: fatal }
      }
    }
  }

  #finish(): false {
    const running = this.#running!
    this.#running = undefined
    const failure = this.#failure
    this.#failure = undefined
    this.#instant = false
    this.trace.current = 0
    this.context = undefined
    if (failure) running.reject(failure.error)
    else running.resolve()
    return false
  }
}
