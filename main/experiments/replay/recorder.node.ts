import { mkdirSync, statfsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { ExactMoment, Moment } from '../../../preload/contract/moment.ts'
import type { HostReading } from '../../kernel/host-readings.ts'
import type { RecordedInput } from '../../kernel/input-log.ts'
import type { Kernel } from '../../kernel/kernel.ts'
import { encodeRecord, RecordWriter, type RecordRange } from './record-file.node.ts'
import { digestSample, timeText, type ReplayPlan, type ReplayRefusal } from './recording.ts'
import type { DiskRecord } from '../../kernel/memory-disks.ts'
import type { WorkspaceRecord } from './workspace-history.node.ts'

const mebibyte = 1_048_576
export const defaultBytesMax = 2_048 * mebibyte
const bufferedBytesMax = mebibyte / 4
/** The recording leaves this much disk space free for the lab's own files. */
export const reservedBytes = 256 * mebibyte
const digestsPerRecord = 8_192

/**
 * Writes everything that a replay needs to files in `folder`. At its size limit it stops, and keeps what it has
 * written. Only a buffer and the input that is being written stay in memory.
 */
export class Recorder {
  readonly #folder: string
  readonly #bytesMax: number
  readonly #inputs: RecordWriter<RecordedInput>
  readonly #readings: RecordWriter<HostReading>
  readonly #digests: RecordWriter<Uint16Array>
  readonly #workspace: RecordWriter<WorkspaceRecord>
  readonly #disks: RecordWriter<DiskRecord>
  readonly #samples = new Uint16Array(digestsPerRecord)
  #sampleCount = 0
  #kernel: Kernel | undefined
  #bufferedBytes = 0
  #totalBytes = 0
  /** The last moment that the files cover, and their lengths then. */
  #covered: { readonly moment: ExactMoment; readonly files: ReplayPlan['files'] } | undefined
  /** Why recording has stopped. */
  #problem: string | undefined

  constructor(folder: string, bytesMax = defaultBytesMax) {
    this.#folder = folder
    this.#bytesMax = bytesMax
    this.#inputs = new RecordWriter(join(folder, 'inputs'))
    this.#readings = new RecordWriter(join(folder, 'readings'))
    this.#digests = new RecordWriter(join(folder, 'digests'))
    this.#workspace = new RecordWriter(join(folder, 'workspace'))
    this.#disks = new RecordWriter(join(folder, 'disks'))
    if (bytesMax === 0) this.#problem = 'recording is turned off'
  }

  get isRecording(): boolean {
    return this.#problem === undefined
  }

  /** Call before the kernel's first event. */
  follow(kernel: Kernel): void {
    this.#kernel = kernel
    kernel.inputs.onRecord = (input) => this.#append(this.#inputs, input)
    kernel.readings.onReading = (reading) => this.#append(this.#readings, reading)
    kernel.beforeEvent = () => {
      if (this.#sampleCount === digestsPerRecord) this.#flush()
      this.#samples[this.#sampleCount++] = digestSample(kernel.digest.value)
    }
  }

  addWorkspaceRecord(record: WorkspaceRecord): void {
    this.#append(this.#workspace, record)
  }

  /** Exempt from the size limit: a disk may be opened late, and branches from earlier moments need it too. */
  addDisk(records: Iterable<DiskRecord>): void {
    if (!this.isRecording && !this.#covered) return
    try {
      for (const record of records) {
        this.#requireFreeSpace(this.#disks.append(encodeRecord(record)))
        this.#disks.flush()
      }
    } catch (error) {
      this.#problem = `the lab's disks could not be copied (${(error as Error).message})`
      this.#covered = undefined
      this.#disks.close()
      this.#stop(this.#problem)
    }
  }

  /** Plans a replay up to `moment`. The running event, or else the last one, counts as the present. */
  plan(moment: Moment, epoch: number): Pick<ReplayPlan, 'files' | 'eventsMax'> | ReplayRefusal {
    const kernel = this.#kernel!
    const events = 'events' in moment ? moment.events : 0
    const isEvent = Number.isInteger(events) && events >= 0 && events < kernel.executed
    if (!(moment.time >= epoch && moment.time <= kernel.now() && isEvent)) {
      const range = `it started at ${timeText(epoch)}, and its time is now ${timeText(kernel.now())}`
      return { refusal: 'out-of-range', message: `that moment is not in the lab's current run: ${range}` }
    }
    this.#flush()
    const covered = this.#covered
    const isCovered =
      covered &&
      (this.isRecording || ('events' in moment ? events <= covered.moment.events : moment.time < covered.moment.time))
    if (isCovered) {
      const files = { ...covered.files, disks: this.#disks.written }
      if (Object.values(files).every(isIntact)) return { files, eventsMax: covered.moment.events }
      const message = `the recording in ${this.#folder} was deleted or damaged; restart the lab to begin a new one`
      return { refusal: 'recording-limit', message }
    }
    const message = covered
      ? `the recording ended at ${timeText(covered.moment.time)}, because ${this.#problem}`
      : `this run has no recording, because ${this.#problem}`
    return { refusal: 'recording-limit', message }
  }

  close(): void {
    this.#stop('the lab has stopped')
    this.#disks.close()
  }

  #append<T>(file: RecordWriter<T>, record: T): void {
    if (!this.isRecording) return
    try {
      const bytes = encodeRecord(record)
      // Flush first, so that earlier records are kept if this large one stops the recording.
      if (bytes.length > bufferedBytesMax) this.#flush()
      if (this.isRecording) this.#bufferedBytes += file.append(bytes)
    } catch (error) {
      return this.#stop(`an input could not be recorded (${(error as Error).message})`)
    }
    if (this.#bufferedBytes > bufferedBytesMax) this.#flush()
  }

  #flush(): void {
    const samples = this.#samples.subarray(0, this.#sampleCount)
    this.#sampleCount = 0
    if (!this.isRecording) return
    const bytes = this.#bufferedBytes + this.#digests.append(encodeRecord(samples))
    this.#bufferedBytes = 0
    this.#totalBytes += bytes
    if (this.#totalBytes > this.#bytesMax) return this.#stop(`it reached its limit of ${this.#bytesMax / mebibyte} MiB`)
    try {
      this.#requireFreeSpace(bytes)
      for (const file of this.#logs) file.flush()
    } catch (error) {
      return this.#stop(`it could not be written (${(error as Error).message})`)
    }
    const kernel = this.#kernel
    if (!kernel || kernel.executed === 0) return
    this.#covered = {
      moment: { time: kernel.now(), events: kernel.executed - 1 },
      files: {
        inputs: this.#inputs.written,
        readings: this.#readings.written,
        digests: this.#digests.written,
        workspace: this.#workspace.written,
        disks: this.#disks.written,
      },
    }
  }

  get #logs(): Pick<RecordWriter<unknown>, 'flush' | 'close'>[] {
    return [this.#inputs, this.#readings, this.#digests, this.#workspace]
  }

  #requireFreeSpace(bytes: number): void {
    mkdirSync(this.#folder, { recursive: true, mode: 0o700 })
    const { bavail, bsize, blocks } = statfsSync(this.#folder)
    // Some network file systems report no sizes.
    if (blocks > 0 && bavail * bsize < bytes + reservedBytes) throw new Error('the disk is nearly full')
  }

  #stop(problem: string): void {
    this.#problem ??= problem
    for (const file of this.#logs) file.close()
  }
}

function isIntact({ path, length }: RecordRange): boolean {
  return (statSync(path, { throwIfNoEntry: false })?.size ?? 0) >= length
}
