import type { Host } from './host.ts'
import type { Kernel } from './kernel.ts'

/** The most events in one slice. Between slices the pacer reads the wall clock, and sockets are served. */
const sliceEvents = 2_000
/** The virtual length of a slice at unlimited speed. */
const sliceMs = 1_000

/**
 * How far ahead of the wall clock the kernel may run, in wall ms. Host timers are no finer than this, and a response
 * that takes half a virtual millisecond should not wait for one.
 */
const aheadMs = 2

/** If the kernel is further behind than this, in wall ms, it counts as late, and not just between two slices. */
const lateMs = 50
/**
 * The most backlog that an input waits for when the kernel is late, in wall ms. It is enough for the writes that follow
 * a request, such as establishing a CRD. More would make an overloaded lab unresponsive.
 */
const waitMaxMs = 25
/** Limits on inputs that share an instant: wall ms since the first, and a count that flow control admits at once. */
const batchMaxMs = 20
const batchLengthMax = 32

/** A longer gap between two readings of the wall clock means that the computer slept, or its clock was set. */
const gapMaxMs = 30_000
const idleWaitMaxMs = 5_000
/** How much unfinished virtual time is carried over to a new speed. */
const backlogMaxMs = 30_000
/** The fraction by which the clock slows down while it slews. */
const slewRate = 0.1

export type PaceState = 'running' | 'paused'

/**
 * Paces a kernel against the wall clock, at `speed` virtual ms per real ms. The wall clock only limits how far the
 * kernel may run. A kernel that is behind runs at full speed until it has caught up.
 */
export class Pacer {
  readonly #kernel: Kernel
  readonly #host: Host
  #speed: number
  #state: PaceState = 'paused'
  #wallBase = 0
  #wallSeen = 0
  #slewMs = 0
  #beforeAdvance: (time: number) => void = () => {}
  #virtualBase: number
  /** The last input's virtual time (`#stamped`) and wall time (`#stampedAt`). */
  #stamped = 0
  #stampedAt = 0
  #batched = 0
  #cancelWait: (() => void) | undefined
  #busy = false
  #started = false
  #stopped = false
  #steps = 0
  #pauseAt: number | undefined
  #stepWaiters: (() => void)[] = []
  #onChange: () => void = () => {}
  #onCrash: (error: unknown) => void = (error) => {
    throw error
  }

  /** A `speed` of Infinity is unlimited. */
  constructor(kernel: Kernel, host: Host, speed = 1) {
    this.#kernel = kernel
    this.#host = host
    this.#speed = speed
    this.#virtualBase = kernel.now()
    kernel.onInput(() => this.#wake())
  }

  get speed(): number {
    return this.#speed
  }

  get state(): PaceState {
    return this.#state
  }

  /** Paused in mid-run, as opposed to not started or stopped. */
  get suspended(): boolean {
    return this.#state === 'paused' && this.#started && !this.#stopped
  }

  /** The virtual time that corresponds to the current wall time. */
  target(): number {
    if (this.#state === 'paused') return this.#kernel.now()
    if (this.#speed === Infinity) return Infinity
    const wall = this.#host.wallNow()
    const gap = wall - this.#wallSeen
    if (gap < 0 || gap > gapMaxMs) this.#wallBase += gap
    this.#wallSeen = wall
    const elapsed = (wall - this.#wallBase) * this.#speed
    return this.#virtualBase + elapsed - Math.min(this.#slewMs, elapsed * slewRate)
  }

  /**
   * The virtual time for an input that arrives now. Normally that is `target()`. While the kernel is late, it is an
   * early point in the backlog, at the same distance from the previous input as in wall time. A busy cluster therefore
   * responds before it has caught up.
   */
  stamp(): number {
    const now = this.#kernel.now()
    const target = this.target()
    if (target === Infinity) return now
    const wall = this.#host.wallNow()
    // Inputs that queue behind one another share an instant, so that their writes share a disk flush.
    const isQueued = now < this.#stamped && wall - this.#stampedAt <= batchMaxMs
    if (isQueued && ++this.#batched < batchLengthMax) return this.#stamped
    this.#batched = 0
    const next = this.#kernel.nextTime()
    const isLate = next !== undefined && next < target - lateMs * this.#speed
    const time = isLate ? Math.min(this.#soon(next, (wall - this.#stampedAt) * this.#speed), target) : target
    // Inputs keep their order, so that a request's cancellation never precedes the request.
    this.#stamped = Math.max(now, this.#stamped, time)
    this.#stampedAt = wall
    return this.#stamped
  }

  /**
   * A time soon after `next`, for an input that arrived `apart` virtual ms after the previous one. A burst stays spread
   * out, because servers would reject it if it arrived at one instant.
   */
  #soon(next: number, apart: number): number {
    const latest = Math.max(next + waitMaxMs * this.#speed, this.#stamped + Math.min(apart, this.#speed))
    return Math.min(Math.max(this.#stamped + apart, next), latest)
  }

  /**
   * Starts or resumes. `virtualTarget` is the virtual time that corresponds to the current wall time. The default is
   * the kernel's time.
   */
  resume(virtualTarget = this.#kernel.now()): void {
    // An input may have been stamped while the kernel was behind. Later inputs queue behind it, so it must be due.
    this.#virtualBase = Math.max(virtualTarget, this.#stamped)
    this.#wallBase = this.#wallSeen = this.#host.wallNow()
    this.#slewMs = 0
    this.#state = 'running'
    this.#started = true
    this.#onChange()
    this.#wake()
  }

  /** Starts as if it had been paused in mid-run. */
  startPaused(): void {
    this.#started = true
    this.#wake()
  }

  /** Call after `resume`: runs slightly slow until `ms` are lost, as NTP corrects a clock without setting it back. */
  slew(ms: number): void {
    this.#slewMs = ms
  }

  /** `listener` is called before the kernel may advance to `time`. */
  beforeAdvance(listener: (time: number) => void): void {
    this.#beforeAdvance = listener
  }

  pause(): void {
    if (this.#state === 'paused') return
    this.#state = 'paused'
    this.#onChange()
  }

  /** Call inside an event: pauses exactly at `time`, at any speed, and ends any step there. */
  pauseAt(time: number): void {
    this.#pauseAt = time
    if (this.#busy) this.#kernel.interrupt()
  }

  /** While paused: runs the next `events` events. Resolves when they have run, or when the pacer resumes. */
  step(events = 1): Promise<void> {
    if (this.#state !== 'paused' || this.#stopped) return Promise.resolve()
    this.#steps += events
    const done = new Promise<void>((resolve) => this.#stepWaiters.push(resolve))
    this.#wake()
    return done
  }

  /** While paused: runs the events that are due up to `time`, or until `stop` returns true. */
  async stepTo(time: number, stop?: () => boolean): Promise<void> {
    // The slice that was running at the pause has to end first.
    while (this.#busy && this.#state === 'paused' && !this.#stopped) await this.step(0)
    if (this.#state !== 'paused' || this.#stopped) return
    this.#busy = true
    try {
      await this.#advance(time, Infinity, stop && (() => this.#state !== 'paused' || stop()))
    } catch (error) {
      this.#onCrash(error)
    } finally {
      this.#busy = false
      this.#onChange()
      // A resume or a step may have arrived meanwhile.
      this.#wake()
    }
  }

  setSpeed(speed: number): void {
    if (!(speed > 0)) throw new Error(`speed must be above 0, not ${speed}`)
    const running = this.#state === 'running'
    const target = running && this.#speed !== Infinity ? this.target() : this.#kernel.now()
    this.#speed = speed
    const now = this.#kernel.now()
    if (running) this.resume(Math.min(Math.max(target, now), now + backlogMaxMs))
    else this.#onChange()
  }

  /** Stops pacing permanently. */
  stop(): void {
    this.#stopped = true
    this.#steps = 0
    this.#cancelWait?.()
  }

  onChange(listener: () => void): void {
    this.#onChange = listener
  }

  onCrash(handler: (error: unknown) => void): void {
    this.#onCrash = handler
  }

  async #advance(time: number, events?: number, stop?: () => boolean): Promise<void> {
    this.#beforeAdvance(time)
    if (this.#pauseAt === undefined) await this.#kernel.runUntil(time, events, stop)
    if (this.#pauseAt === undefined || this.#stopped) return
    this.#beforeAdvance(this.#pauseAt)
    await this.#kernel.runUntil(this.#pauseAt)
    this.#pauseAt = undefined
    this.#steps = this.#stamped = 0
    this.#state = 'paused'
    this.#onChange()
  }

  /**
   * Runs the events up to `limit`, and leaves the clock at the last one. A pause or a change of speed interrupts it.
   */
  #runAhead(limit: number): Promise<void> {
    const speed = this.#speed
    const isInterrupted = (): boolean => this.#stopped || this.#state === 'paused' || this.#speed !== speed
    return this.#advance(limit, sliceEvents, () => isInterrupted() || (this.#kernel.nextTime() ?? Infinity) > limit)
  }

  /**
   * A change of speed interrupts this. Otherwise the clock could pass the new target, and stall until the wall clock
   * caught up.
   */
  #catchUp(target: number): Promise<void> {
    const base = this.#virtualBase
    return this.#advance(target, sliceEvents, () => this.#virtualBase !== base)
  }

  #wake(): void {
    if (this.#busy || this.#stopped) return
    this.#cancelWait?.()
    this.#cancelWait = undefined
    this.#busy = true
    void this.#run()
  }

  async #run(): Promise<void> {
    try {
      for (;;) {
        if (this.#stopped) break
        if (this.#kernel.hasInstantEvents) {
          await this.#kernel.runUntil(-Infinity, sliceEvents)
          continue
        }
        if (this.#state === 'paused') {
          if (this.#steps <= 0) break
          while (this.#steps > 0) {
            this.#steps--
            const next = this.#kernel.nextTime()
            if (next !== undefined) await this.#advance(next, 1)
          }
          this.#onChange()
          continue
        }
        const target = this.target()
        const next = this.#kernel.nextTime()
        const allowed = target === Infinity ? Infinity : target + aheadMs * this.#speed
        if (next !== undefined && next <= allowed) {
          if (target === Infinity) await this.#runAhead(next + sliceMs)
          else if (next > target) await this.#runAhead(allowed)
          else await this.#catchUp(target)
          continue
        }
        if (next !== undefined) {
          this.#cancelWait = this.#host.wallWait(Math.min((next - target) / this.#speed, idleWaitMaxMs), () =>
            this.#wake(),
          )
        }
        break
      }
    } catch (error) {
      this.#onCrash(error)
    } finally {
      this.#busy = false
      for (const resolve of this.#stepWaiters.splice(0)) resolve()
    }
  }
}
