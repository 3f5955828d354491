import type { RecordingBridge, ReplayPlan, TrailPlan } from '../../experiments/replay/recording.ts'
import { BranchError } from '../errors/branch-error.ts'
import { spareMiBMax } from '../lifecycle/heap-budget.ts'
import type { Lab } from '../lifecycle/lab.ts'
import type { BranchIdentity } from './branch-lab.ts'
import { TrailingReplay } from './trailing-replay.ts'

const periodMs = 5_000
/** A reload, or a look at the other side of a branch, must not cost a whole replay. */
const unseenMsMax = 60_000
const retryMs = 300_000
/** Without a window, a replay waits this long for the next experiment. */
const expectedMsMax = 600_000

export interface TrailSource extends BranchIdentity {
  readonly lab: Lab
}

/** Keeps one replay trailing a lab that is shown or experimented on. It only saves time, so it reports no failure. */
export class TrailKeeper {
  readonly #source: () => TrailSource | undefined
  /** By run: a restarted lab has another bridge. */
  readonly #retryAt = new WeakMap<RecordingBridge, number>()
  /** By run: the latest lab time from which a branch was made. */
  readonly #branchedAt = new WeakMap<RecordingBridge, number>()
  #trail: TrailingReplay | undefined
  #unsubscribe: (() => void) | undefined
  #timer: NodeJS.Timeout | undefined
  #discarded: Promise<unknown> = Promise.resolve()
  #windows = 0
  #seenAt = 0
  #expectedUntil = 0
  #isAsking = false
  #isClosed = false

  /** `source` returns the lab from which the user could branch now. */
  constructor(source: () => TrailSource | undefined) {
    this.#source = source
  }

  get trail(): TrailingReplay | undefined {
    return this.#trail
  }

  /** Call the result when the window closes. */
  addWindow(): () => void {
    this.#windows++
    this.#startTimer()
    return () => void this.#windows--
  }

  /** Prepares the next experiment of a client that has no window. Call it once the last one has freed its memory. */
  expectAnother(): void {
    this.#expectedUntil = performance.now() + expectedMsMax
    this.#startTimer()
    void this.update()
  }

  /** Starts, advances or drops the replay. */
  async update(): Promise<void> {
    const source = this.#wanted
    if (this.#trail && this.#trail.original !== source?.lab) {
      if (performance.now() - this.#seenAt > unseenMsMax) this.#drop()
      return
    }
    this.#seenAt = performance.now()
    const run = source && runOf(source.lab)
    if (!run || this.#isAsking || performance.now() < (this.#retryAt.get(run) ?? 0)) return
    const trail = this.#trail
    this.#isAsking = true
    try {
      const next = await run.call('recording.trail', {
        after: trail?.position ?? 0,
        branchedAt: this.#branchedAt.get(run),
        memoryMiBMax: spareMiBMax(),
      })
      if (!next || this.#trail !== trail || this.#wanted?.lab !== source.lab || runOf(source.lab) !== run) return
      if (next === 'too-large' || trail?.canReach(next.plan) === false) this.#giveUp(run)
      else if (trail) trail.advance(next.plan)
      else this.#start(source, run, next)
    } catch (error) {
      this.#giveUp(run, error)
    } finally {
      this.#isAsking = false
    }
  }

  /** Hands the replay over, unless it follows another lab or has passed the plan's moment, and starts the next. */
  take(original: Lab, plan: ReplayPlan): TrailingReplay | undefined {
    const run = runOf(original)
    if (run) this.#branchedAt.set(run, Math.max(plan.moment.time, this.#branchedAt.get(run) ?? 0))
    this.#expectedUntil = 0
    if (this.#trail?.original !== original || !this.#trail.canReach(plan)) return undefined
    const trail = this.#detach()
    void this.update()
    return trail
  }

  /** Resolves when the replay's files are gone. */
  async close(): Promise<void> {
    this.#isClosed = true
    clearInterval(this.#timer)
    this.#drop()
    await this.#discarded
  }

  get #wanted(): TrailSource | undefined {
    const isWanted = this.#windows > 0 || performance.now() < this.#expectedUntil
    return isWanted && !this.#isClosed ? this.#source() : undefined
  }

  #startTimer(): void {
    this.#timer ??= setInterval(() => void this.update(), periodMs).unref()
  }

  #start({ lab, ...identity }: TrailSource, run: RecordingBridge, plan: TrailPlan): void {
    const trail = (this.#trail = new TrailingReplay(lab, identity, plan))
    trail.started.catch((error: unknown) => this.#trail === trail && this.#giveUp(run, error))
    this.#unsubscribe = lab.onChange(() => runOf(lab) !== run && this.#drop())
  }

  /** Memory or disk space may become free, but a replay that diverged would do so again. */
  #giveUp(run: RecordingBridge, error?: unknown): void {
    this.#retryAt.set(run, error instanceof BranchError ? Infinity : performance.now() + retryMs)
    this.#drop()
  }

  #drop(): void {
    this.#discarded = Promise.allSettled([this.#discarded, this.#detach()?.discard()]).then(() => {})
  }

  #detach(): TrailingReplay | undefined {
    const trail = this.#trail
    this.#unsubscribe?.()
    this.#trail = this.#unsubscribe = undefined
    return trail
  }
}

function runOf({ bridge, state }: Lab): RecordingBridge | undefined {
  return state.server && state.phase !== 'stopping' ? (bridge as RecordingBridge | undefined) : undefined
}
