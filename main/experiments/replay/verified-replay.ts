import type { BranchProgress, ExactMoment, Moment } from '../../../preload/contract/moment.ts'
import type { HostReading } from '../../kernel/host-readings.ts'
import type { RecordedInput } from '../../kernel/input-log.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { digestSample, timeText, type ReplayRefusal } from './recording.ts'
import { disconnectLabel, replayRun, type InputHandlers } from './replay.ts'

export interface RecordedRun {
  readonly inputs: Iterable<RecordedInput, void>
  readonly readings: Iterable<HostReading, void>
  /** The digest's sample before each event. */
  readonly digests: Iterable<Uint16Array, void>
}

const sliceEvents = 2_000

/** Repeats a recorded run in a new cluster, and compares their digests before every event. */
export class VerifiedReplay {
  readonly #cluster: Cluster
  readonly #chunks: Iterator<Uint16Array, void>
  #chunk: Uint16Array = new Uint16Array(0)
  #chunkStart = 0

  /** Call before the cluster boots. */
  constructor(cluster: Cluster, run: RecordedRun, handlers?: InputHandlers) {
    this.#cluster = cluster
    this.#chunks = run.digests[Symbol.iterator]()
    cluster.kernel.readings.startReplay(run.readings)
    replayRun(cluster, run.inputs, handlers)
  }

  /**
   * Runs to `moment`, which lies within `eventsMax` events. `onProgress` returns false to cancel.
   * It may be called again with a later moment, after the recording has grown.
   */
  async runTo(
    moment: Moment,
    eventsMax: number,
    onProgress: (progress: BranchProgress) => boolean,
  ): Promise<ExactMoment | ReplayRefusal> {
    const { kernel, options } = this.#cluster
    const events = 'events' in moment ? moment.events : eventsMax
    kernel.inputs.refill()
    kernel.readings.refill()
    for (let before = -1; kernel.executed > before;) {
      before = kernel.executed
      await kernel.runUntil(moment.time, sliceEvents, () => !this.#matches() || kernel.executed >= events)
      const time = kernel.now()
      const byTime = 'events' in moment ? 0 : (time - options.epoch) / (moment.time - options.epoch || 1)
      if (!onProgress({ fraction: Math.max(byTime, kernel.executed / (events || 1)), time }))
        return { refusal: 'cancelled', message: 'the branch was cancelled' }
    }
    if (!this.#matches()) {
      const { mismatch } = kernel.readings
      const cause = mismatch ? `over ${mismatch}` : 'in its events, objects or terminal output'
      const message = `the replay differed from the original at ${timeText(kernel.now())} ${cause}`
      return {
        refusal: 'diverged',
        message: `${message} (event ${kernel.executed}), so only earlier moments can be branched`,
      }
    }
    const isOffTime = Math.min(kernel.nextTime() ?? Infinity, kernel.inputs.nextTime()) < moment.time
    if ('events' in moment && (kernel.executed !== events || isOffTime))
      return { refusal: 'out-of-range', message: "that moment is not in the lab's current run" }
    return { time: moment.time, events: kernel.executed }
  }

  /**
   * Ends the replay. The original run's clients are disconnected before any other event, so their commands do not
   * continue.
   */
  async disconnectClients({ time, events }: ExactMoment): Promise<void> {
    const { kernel } = this.#cluster
    kernel.readings.endReplay()
    kernel.inputs.continueWith([{ index: events, time, label: disconnectLabel, data: {} }])
    await kernel.runUntil(time, 1)
  }

  #matches(): boolean {
    const { executed, digest, readings } = this.#cluster.kernel
    while (executed >= this.#chunkStart + this.#chunk.length) {
      const { value } = this.#chunks.next()
      if (!value) return false
      this.#chunkStart += this.#chunk.length
      this.#chunk = value
    }
    return this.#chunk[executed - this.#chunkStart] === digestSample(digest.value) && !readings.mismatch
  }
}
