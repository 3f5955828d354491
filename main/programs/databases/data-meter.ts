import type { ProcessContext } from '../../node/runtime/processes/program.ts'

const writeOverheadBytes = 256
const staleMsMax = 1_000

/**
 * Counts a database's data toward its container's memory usage. Measuring reads all of the data, so it runs only once
 * the writes amount to a sixteenth of the data size, or one second after a write.
 */
export class DataMeter {
  readonly #context: ProcessContext
  readonly #size: () => number
  #chargedBytes = 0
  #writtenBytes = 0
  #timer: { cancel(): void } | undefined

  constructor(context: ProcessContext, size: () => number) {
    this.#context = context
    this.#size = size
  }

  wrote(bytes: number): void {
    this.#writtenBytes += bytes + writeOverheadBytes
    if (this.#writtenBytes >= this.#chargedBytes / 16) this.measure()
    else this.#timer ??= this.#context.clock.after(staleMsMax, () => this.measure())
  }

  measure(): void {
    this.#timer?.cancel()
    this.#timer = undefined
    this.#writtenBytes = 0
    const bytes = this.#size()
    this.#context.growHeap(bytes - this.#chargedBytes)
    this.#chargedBytes = bytes
  }
}
