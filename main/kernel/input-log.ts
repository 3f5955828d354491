/**
 * An external input, such as a request, a keystroke or a fault. `index` is the number of events that ran before it.
 * `data` is plain JSON or bytes, and has everything that a replay needs.
 */
export interface RecordedInput {
  readonly index: number
  readonly time: number
  readonly label: string
  readonly data: unknown
  /** Entered through `Kernel.instantInput`. */
  readonly instant?: boolean
}

/**
 * A run's inputs in order and, during a replay, those still to apply. Unless `onRecord` is set, it keeps the newest in
 * memory, up to `lengthMax` inputs and `bytesMax` of data.
 */
export class InputLog {
  readonly recorded: RecordedInput[] = []
  truncated = false
  onRecord: ((input: RecordedInput) => void) | undefined
  #upcoming: Iterator<RecordedInput, void> | undefined
  #next: RecordedInput | void = undefined
  #apply: ((input: RecordedInput) => void) | undefined
  readonly #lengthMax: number
  readonly #bytesMax: number
  #bytes = 0

  constructor(lengthMax = 100_000, bytesMax = 64 * 1024 * 1024) {
    this.#lengthMax = lengthMax
    this.#bytesMax = bytesMax
  }

  record(input: RecordedInput): void {
    if (this.onRecord) return this.onRecord(input)
    this.recorded.push(input)
    this.#bytes += textBytes(input.data)
    if (this.recorded.length <= this.#lengthMax && this.#bytes <= this.#bytesMax) return
    this.truncated = true
    this.recorded.splice(0, Math.ceil(this.recorded.length / 2))
    while ((this.#bytes = this.#heldBytes()) > this.#bytesMax && this.recorded.length > 0)
      this.recorded.splice(0, Math.ceil(this.recorded.length / 2))
  }

  #heldBytes(): number {
    return this.recorded.reduce((sum, { data }) => sum + textBytes(data), 0)
  }

  startReplay(inputs: Iterable<RecordedInput, void>, apply: (input: RecordedInput) => void): void {
    this.#apply = apply
    this.continueWith(inputs)
  }

  /** Replaces the inputs that a replay has still to apply. */
  continueWith(inputs: Iterable<RecordedInput, void>): void {
    this.#upcoming = inputs[Symbol.iterator]()
    this.#next = this.#upcoming.next().value
  }

  /** Call when more inputs have been added to those that a replay reads. */
  refill(): void {
    this.#next ??= this.#upcoming?.next().value
  }

  /** When a replay's next input is due. */
  nextTime(): number {
    return this.#next?.time ?? Infinity
  }

  /** The input that has to run as event number `executed`, if any. */
  due(executed: number): RecordedInput | undefined {
    const next = this.#next
    return next && next.index <= executed ? next : undefined
  }

  apply(input: RecordedInput): void {
    this.#next = this.#upcoming!.next().value
    this.record(input)
    this.#apply!(input)
  }
}

const depthMax = 4

/** Estimates the size of the strings and byte arrays in an input. */
function textBytes(value: unknown, depth = 0): number {
  if (typeof value === 'string') return value.length
  if (value instanceof Uint8Array) return value.length
  if (typeof value !== 'object' || value === null || depth === depthMax) return 0
  let sum = 0
  for (const key in value) sum += textBytes((value as Record<string, unknown>)[key], depth + 1)
  return sum
}
