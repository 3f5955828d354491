import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { renamePathSync } from '../../kernel/busy-files.node.ts'
import { decodeText } from '../../kernel/text-file.ts'

const timeMax = Date.UTC(9000, 0)

/** An upper bound of lab time on disk. It is written ahead of the clock, so that it holds after a crash too. */
export class StoredClock {
  readonly #path: string
  readonly #warn: (message: string) => void
  #bound = 0

  constructor(disks: string, warn: (message: string) => void) {
    // No machine can have this name.
    this.#path = join(disks, 'lab_clock', 'time')
    this.#warn = warn
    if (!existsSync(this.#path)) return
    const stored = Number(decodeText(readFileSync(this.#path)))
    if (stored > 0 && stored < timeMax) this.#bound = stored
    else {
      renamePathSync(this.#path, `${this.#path}.damaged`)
      warn(`The stored lab time is damaged and was kept as ${this.#path}.damaged. Using this computer's time.`)
    }
  }

  /** Nothing has happened in the lab after this time. */
  get bound(): number {
    return this.#bound
  }

  /** Call before the clock advances to `time`. */
  reserve(time: number, marginMs: number): void {
    if (time > this.#bound) this.save(time + marginMs)
  }

  save(time: number): void {
    this.#bound = Math.ceil(time)
    try {
      mkdirSync(dirname(this.#path), { recursive: true, mode: 0o700 })
      writeFileSync(`${this.#path}.new`, `${this.#bound}\n`, { mode: 0o600, flush: true })
      renamePathSync(`${this.#path}.new`, this.#path)
    } catch (error) {
      this.#warn(`Cannot save the lab's time: ${(error as Error).message}`)
    }
  }
}
