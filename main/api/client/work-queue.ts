import type { DurationHistogram, WorkQueueMetrics } from '../../../preload/contract/topics/controllers.ts'
import type { Clock } from '../../kernel/clock.ts'
import type { Timer } from '../../kernel/kernel.ts'
import { ItemBackoff } from './item-backoff.ts'
import type { Loop } from './loop/loop.ts'

/** A queue's dependencies. Process implements it. */
export interface QueueHost {
  readonly clock: Clock
  readonly kernel: {
    readonly trace: { current: number }
    schedule(delayMs: number, fn: () => void, cause?: number): Timer
  }
  readonly scope: { readonly closed: boolean; onClose(end: () => void): () => void }
}

export interface WorkQueueOptions {
  readonly name: string
  /** The initial per-key backoff. Defaults to client-go's 5 ms. */
  readonly baseDelayMs?: number
  /** The maximum backoff. Defaults to client-go's 1000 s. */
  readonly maxDelayMs?: number
  /** The token bucket shared by all keys. Defaults to client-go's 10 per second, with a burst of 100. */
  readonly perSecond?: number
  readonly burst?: number
  /** Queuing more distinct keys than this indicates a bug, and throws. */
  readonly lengthMax?: number
  /** While it is held, keys wait for `step` or `resume`. */
  readonly loop?: Loop
  /** Its delayed adds repeat for ever, so no request is their cause. */
  readonly polls?: boolean
  /** Called when a key has to wait for a hold. */
  readonly onHeld?: () => void
}

/** client-go's buckets for queue and work duration: 10 ns to 1000 s. */
export const durationBoundsSeconds: readonly number[] = [
  1e-8, 1e-7, 1e-6, 1e-5, 1e-4, 1e-3, 1e-2, 1e-1, 1, 10, 100, 1000,
]

class Durations {
  readonly #counts: number[] = durationBoundsSeconds.map(() => 0)
  #count = 0
  #sum = 0
  #max = 0

  add(ms: number): void {
    this.#count++
    this.#sum += ms
    this.#max = Math.max(this.#max, ms)
    const bucket = durationBoundsSeconds.findIndex((bound) => ms / 1000 <= bound)
    if (bucket >= 0) this.#counts[bucket]!++
  }

  view(): DurationHistogram {
    return { count: this.#count, sum: this.#sum, max: this.#max, counts: [...this.#counts] }
  }
}

interface Entry {
  readonly cause: number
  readonly addedAt: number
}

/**
 * client-go's rate-limited work queue. A key is queued at most once, is never processed concurrently, and is requeued
 * if it was added during processing. A worker takes each key in a separate kernel event, in the trace of the add that
 * queued it.
 */
export class WorkQueue {
  readonly name: string
  readonly #host: QueueHost
  readonly #backoff: ItemBackoff
  readonly #lengthMax: number
  readonly #loop: Loop | undefined
  readonly #onHeld: (() => void) | undefined
  /** In order of arrival. */
  readonly #queued = new Map<string, Entry>()
  /** Keys in progress, with their start times. */
  readonly #processing = new Map<string, number>()
  /** Keys added while they were being processed. */
  readonly #dirty = new Map<string, Entry>()
  readonly #delayed = new Map<string, { readonly at: number; readonly timer: Timer }>()
  readonly #polls: boolean
  #work: ((key: string) => Promise<void>) | undefined
  #idleWorkers = 0
  #dispatched = 0
  #shutDown = false
  #adds = 0
  #retries = 0
  readonly #queueDuration = new Durations()

  constructor(host: QueueHost, options: WorkQueueOptions) {
    this.name = options.name
    this.#host = host
    this.#loop = options.loop
    this.#onHeld = options.onHeld
    this.#polls = options.polls ?? false
    this.#lengthMax = options.lengthMax ?? 1_000_000
    this.#backoff = new ItemBackoff(
      host.clock,
      options.baseDelayMs ?? 5,
      options.maxDelayMs ?? 1_000_000,
      options.perSecond ?? 10,
      options.burst ?? 100,
    )
    host.scope.onClose(() => this.shutDown())
  }

  /** The number of keys ready for processing. */
  get length(): number {
    return this.#queued.size
  }

  /** Whether no key is queued, delayed or being processed. */
  get idle(): boolean {
    return this.#queued.size === 0 && this.#processing.size === 0 && this.#dirty.size === 0 && this.#delayed.size === 0
  }

  /** Starts the workers. `work` must not reject; it requeues failed keys itself. */
  run(workers: number, work: (key: string) => Promise<void>): void {
    if (this.#work) throw new Error(`work queue ${this.name} is already running`)
    this.#work = work
    this.#idleWorkers = workers
    this.#dispatch()
  }

  /** Processes one queued key now, in the current trace. */
  step(key: string): Promise<void> | undefined {
    const entry = this.#queued.get(key)
    if (!entry) return undefined
    this.#idleWorkers--
    return this.#process(key, entry)
  }

  resume(): void {
    this.#dispatch()
  }

  add(key: string): void {
    this.#loop?.woke(key)
    this.#add(key)
  }

  #add(key: string): void {
    if (this.#shutDown || this.#queued.has(key) || this.#dirty.has(key)) return
    this.#adds++
    const entry: Entry = { cause: this.#host.kernel.trace.current, addedAt: this.#host.clock.now() }
    if (this.#processing.has(key)) {
      this.#dirty.set(key, entry)
      return
    }
    this.#enqueue(key, entry)
    this.#dispatch()
  }

  /** Adds the key after `delayMs`. If it has several delayed adds, the earliest wins. */
  addAfter(key: string, delayMs: number, reason: 'timer' | 'retry' = 'timer'): void {
    if (this.#shutDown) return
    if (delayMs <= 0) return this.add(key)
    const at = this.#host.clock.now() + delayMs
    const known = this.#delayed.get(key)
    if (known && known.at <= at) return
    known?.timer.cancel()
    const trigger = this.#loop?.trigger(reason)
    const timer = this.#host.clock[this.#polls ? 'afterUncaused' : 'after'](delayMs, () => {
      this.#delayed.delete(key)
      this.#loop?.woke(key, typeof trigger?.source === 'object' ? trigger : this.#loop.trigger(reason))
      this.#add(key)
    })
    this.#delayed.set(key, { at, timer })
  }

  /** Drops the key's delayed add, which would otherwise stand in for a later one, and give it the wrong cause. */
  cancelDelayed(key: string): void {
    this.#delayed.get(key)?.timer.cancel()
    this.#delayed.delete(key)
  }

  /** Adds after the key's back-off, which grows until `forget`. */
  addRateLimited(key: string): void {
    if (this.#shutDown) return
    this.#retries++
    this.addAfter(key, this.#backoff.delayMs(key), 'retry')
  }

  /** Resets the key's backoff, after it succeeds or is dropped. */
  forget(key: string): void {
    this.#backoff.forget(key)
  }

  retriesOf(key: string): number {
    return this.#backoff.retriesOf(key)
  }

  /** Drops queued keys and ignores further adds. Work in progress runs to completion. */
  shutDown(): void {
    this.#shutDown = true
    this.#queued.clear()
    this.#dirty.clear()
    for (const { timer } of this.#delayed.values()) timer.cancel()
    this.#delayed.clear()
  }

  /** The first keys that are ready for processing. */
  peek(count: number): string[] {
    const keys: string[] = []
    for (const key of this.#queued.keys()) if (keys.push(key) === count) break
    return keys
  }

  /** The caller of `run` times its own work. */
  metrics(): Omit<WorkQueueMetrics, 'workDuration'> {
    const now = this.#host.clock.now()
    const running = [...this.#processing.values()].map((startedAt) => now - startedAt)
    return {
      name: this.name,
      depth: this.#queued.size,
      processing: this.#processing.size,
      waiting: this.#delayed.size,
      adds: this.#adds,
      retries: this.#retries,
      queueDuration: this.#queueDuration.view(),
      unfinishedMs: running.reduce((sum, ms) => sum + ms, 0),
      longestRunningMs: Math.max(0, ...running),
    }
  }

  #enqueue(key: string, entry: Entry): void {
    if (this.#queued.size >= this.#lengthMax)
      throw new Error(`work queue ${this.name} is at its limit of ${this.#queued.size} keys and cannot add ${key}`)
    this.#queued.set(key, entry)
  }

  /**
   * Assigns queued keys to idle workers. A key stays queued until its kernel event runs, so that adds in between are
   * deduplicated.
   */
  #dispatch(): void {
    if (this.#loop?.held) return this.#onHeld?.()
    while (this.#work && this.#idleWorkers > 0 && this.#dispatched < this.#queued.size) {
      this.#idleWorkers--
      this.#dispatched++
      const cause = this.#causeOfNext(this.#dispatched - 1)
      this.#host.kernel.schedule(0, () => this.#take(), cause)
    }
  }

  #causeOfNext(position: number): number {
    let index = 0
    for (const entry of this.#queued.values()) if (index++ === position) return entry.cause
    return 0
  }

  #take(): void {
    this.#dispatched--
    const next = this.#queued.entries().next()
    if (next.done || this.#host.scope.closed || this.#loop?.held) {
      this.#idleWorkers++
      return
    }
    void this.#process(...next.value)
  }

  #process(key: string, entry: Entry): Promise<void> {
    this.#queued.delete(key)
    const startedAt = this.#host.clock.now()
    this.#processing.set(key, startedAt)
    this.#queueDuration.add(startedAt - entry.addedAt)
    return this.#work!(key).then(() => this.#done(key))
  }

  #done(key: string): void {
    this.#processing.delete(key)
    this.#idleWorkers++
    const again = this.#dirty.get(key)
    if (again) {
      this.#dirty.delete(key)
      this.#enqueue(key, again)
    }
    this.#dispatch()
  }
}
