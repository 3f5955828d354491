export interface AppLog {
  write(message: string): void
  /** The newest entries, oldest first. */
  read(): string
}

const entriesMax = 200
const entryLengthMax = 16_384

/** The log of a shell that keeps no file. */
export class MemoryLog implements AppLog {
  readonly #entries: string[] = []

  write(message: string): void {
    this.#entries.push(`${new Date().toISOString()} ${message.slice(0, entryLengthMax).trimEnd()}\n`)
    if (this.#entries.length > entriesMax) this.#entries.shift()
  }

  read(): string {
    return this.#entries.join('')
  }
}
