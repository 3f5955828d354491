import type { Clock } from '../../../kernel/clock.ts'
import { FileError } from '../../../node/file-error.ts'
import type { FileSystem } from '../../../node/runtime/files/file-system.ts'
import { AmqpReader, AmqpSyntaxError, AmqpWriter } from './field-table.ts'
import { messageOf, type Message } from './message.ts'
import { readProperties } from './properties.ts'
import type { Entry, Queue } from './queue.ts'

/** A persisted message, with the segment file and queue that it belongs to. */
export interface Stored {
  readonly segment: Segment
  readonly queue: Queue
  readonly entry: Pick<Entry, 'message' | 'sequence'>
}

/** A segment file and the messages stored in it. */
interface Segment {
  readonly path: string
  readonly live: Set<Stored>
  bytes: number
}

/** Maximum delay before a change is flushed to disk. */
const flushMs = 10
const retryMs = 1000
const segmentBytesMax = 262_144
const segmentCountMax = 512

/**
 * Stores persistent messages in segment files, so that they survive a restart. Each file holds a few hundred messages,
 * is rewritten when one changes, and is deleted with its last message.
 */
export class MessageStore {
  readonly #files: FileSystem
  readonly #clock: Clock
  readonly #folder: string
  readonly #changed = new Set<Segment>()
  #segment: Segment | undefined
  #count = 0
  #timer: { cancel(): void } | undefined
  #waiting: (() => void)[] = []
  /** A callback that saves other broker state during the next flush. */
  #alongside: (() => void) | undefined

  constructor(files: FileSystem, clock: Clock, folder: string) {
    this.#files = files
    this.#clock = clock
    this.#folder = folder
    files.makeDirectory(folder, { parents: true })
  }

  /** Restores messages from the segment files and returns their count. Other files are ignored. */
  load(restore: (virtualHost: string, queue: string) => Queue | undefined): number {
    let count = 0
    const numbers = this.#files
      .list(this.#folder)
      .flatMap((name) => /^(\d+)\.rdq$/.exec(name)?.[1] ?? [])
      .map(Number)
      .sort((a, b) => a - b)
    for (const number of numbers) {
      this.#count = number + 1
      const segment: Segment = { path: `${this.#folder}/${number}.rdq`, live: new Set(), bytes: 0 }
      try {
        const reader = new AmqpReader(this.#files.read(segment.path))
        while (!reader.done) {
          const queue = restore(reader.shortstr(), reader.shortstr())
          const sequence = reader.long()
          const [exchange, routingKey, properties, body] = [
            reader.shortstr(),
            reader.shortstr(),
            reader.longstr(),
            reader.longstr(),
          ]
          if (!queue) continue
          const message = messageOf(exchange, routingKey, properties, readProperties(properties), body)
          const stored = this.#put(segment, queue, { message, sequence })
          queue.restore(message, sequence, stored)
          count++
        }
      } catch (error) {
        // The file is truncated or corrupt: keep the messages read so far.
        if (!(error instanceof AmqpSyntaxError)) throw error
      }
      this.#touch(segment)
    }
    return count
  }

  #put(segment: Segment, queue: Queue, entry: { readonly message: Message; readonly sequence: number }): Stored {
    const stored: Stored = { segment, queue, entry }
    segment.live.add(stored)
    segment.bytes += entry.message.body.length
    return stored
  }

  add(queue: Queue, entry: Entry): Stored {
    let segment = this.#segment
    if (!segment || segment.bytes > segmentBytesMax || segment.live.size >= segmentCountMax)
      this.#segment = segment = { path: `${this.#folder}/${this.#count++}.rdq`, live: new Set(), bytes: 0 }
    this.#touch(segment)
    return this.#put(segment, queue, entry)
  }

  remove(stored: Stored): void {
    if (stored.segment.live.delete(stored)) this.#touch(stored.segment)
  }

  #touch(segment: Segment): void {
    this.#changed.add(segment)
    this.#schedule()
  }

  #schedule(): void {
    this.#timer ??= this.#clock.after(flushMs, () => this.flush())
  }

  /** Schedules `write` to run with the next flush, to save state other than messages. */
  write(write: () => void): void {
    this.#alongside = write
    this.#schedule()
  }

  /** Calls `then` once all pending changes are on disk, or immediately if there are none. */
  whenPersisted(then: () => void): void {
    if (this.#timer) this.#waiting.push(then)
    else then()
  }

  /**
   * Writes pending changes to disk. If that fails, it returns false and schedules a retry; no publisher confirms are
   * sent until one succeeds.
   */
  flush(): boolean {
    this.#timer?.cancel()
    this.#timer = undefined
    try {
      this.#alongside?.()
      this.#alongside = undefined
      for (const segment of this.#changed) {
        this.#writeSegment(segment)
        this.#changed.delete(segment)
      }
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      this.#timer = this.#clock.after(retryMs, () => this.flush())
      return false
    }
    for (const then of this.#waiting.splice(0)) then()
    return true
  }

  #writeSegment(segment: Segment): void {
    if (segment.live.size > 0) return this.#files.write(segment.path, bytesOf(segment), { mode: 0o640 })
    if (segment === this.#segment) this.#segment = undefined
    if (this.#files.exists(segment.path)) this.#files.remove(segment.path)
  }
}

function bytesOf(segment: Segment): Uint8Array {
  const writer = new AmqpWriter(segment.bytes + segment.live.size * 64)
  for (const { queue, entry } of segment.live) {
    writer.shortstr(queue.options.virtualHost)
    writer.shortstr(queue.name)
    writer.long(entry.sequence)
    writer.shortstr(entry.message.exchange)
    writer.shortstr(entry.message.routingKey)
    writer.longstr(entry.message.properties)
    writer.longstr(entry.message.body)
  }
  return writer.done()
}
