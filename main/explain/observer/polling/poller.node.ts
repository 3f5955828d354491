import { idleAfterMs, idleRefreshMs } from '../../../../preload/contract/time.ts'
import { onlyChanges } from './only-changes.ts'

const periodMs = 500
const restMaxMs = 3_000
/** The share of the thread's time that a costly poll may take. */
const costlyShare = 0.005

export interface PollOptions {
  /** Its cost grows with the lab, so a large lab is polled less often. */
  readonly isCostly?: boolean
}

interface Poll extends PollOptions {
  readonly check: () => boolean
  changedAt: number
  ranAt: number
  tookMs: number
}

/**
 * Reads state that announces no change, on one wall-clock timer: twice a second, or every five seconds while the lab
 * is idle. A value that changes even then, such as a count of requests, keeps the full rate.
 */
export class Poller {
  readonly #polls = new Set<Poll>()
  #isIdle = false
  #timer: ReturnType<typeof setTimeout> | undefined
  #isResting = false

  /** `check` returns whether it found a change. */
  add(check: () => boolean, options: PollOptions = {}): () => void {
    const poll: Poll = { ...options, check, changedAt: Date.now(), ranAt: Date.now(), tookMs: 0 }
    this.#polls.add(poll)
    if (!this.#timer || this.#isResting) this.#schedule(periodMs)
    return () => void this.#polls.delete(poll)
  }

  /** Emits the value now, and whenever its version changes. */
  follow<T>(
    read: () => T,
    emit: (value: T) => void,
    { versionOf, ...options }: PollOptions & { readonly versionOf?: (value: T) => unknown } = {},
  ): () => void {
    const emitChange = onlyChanges(emit, versionOf)
    const check = (): boolean => emitChange(read())
    check()
    return this.add(check, options)
  }

  setIdle(isIdle: boolean): void {
    if (this.#isIdle && !isIdle) this.wake()
    this.#isIdle = isIdle
  }

  /** Returns every poll to its full rate for a while. */
  wake(): void {
    for (const poll of this.#polls) poll.changedAt = Date.now()
    if (this.#isResting) this.#schedule(periodMs / 5)
  }

  #schedule(delayMs: number): void {
    clearTimeout(this.#timer)
    this.#isResting = delayMs > periodMs
    this.#timer = this.#polls.size > 0 ? setTimeout(() => this.#tick(), delayMs).unref() : undefined
  }

  #tick(): void {
    const now = Date.now()
    // The absolute values allow for a clock that is set back.
    const rests = ({ changedAt }: Poll): boolean => this.#isIdle && Math.abs(now - changedAt) > idleAfterMs
    for (const poll of this.#polls) {
      const busyWaitMs = poll.isCostly ? Math.min(poll.tookMs / costlyShare, restMaxMs) : 0
      if (Math.abs(now - poll.ranAt) + periodMs > (rests(poll) ? idleRefreshMs : busyWaitMs)) run(poll, now)
    }
    this.#schedule([...this.#polls].every(rests) ? idleRefreshMs : periodMs)
  }
}

function run(poll: Poll, now: number): void {
  const from = performance.now()
  try {
    if (poll.check()) poll.changedAt = now
  } catch (error) {
    // The thread logs it, and the other polls go on.
    queueMicrotask(() => {
      throw error
    })
  }
  poll.ranAt = now
  poll.tookMs = performance.now() - from
}
