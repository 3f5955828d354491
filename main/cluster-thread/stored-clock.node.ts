import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { renamePathSync } from '../kernel/busy-files.node.ts'
import { decodeText } from '../kernel/text-file.ts'
import { clockDisk, clockPath, isLabTime } from './disk-storage/redo-log.node.ts'

/** An upper bound of lab time on disk. It is written ahead of the clock, so that it holds after a crash too. */
export class StoredClock {
  readonly #path: string
  readonly #store: (time: number) => void
  #bound = 0

  constructor(disks: string, store: (time: number) => void, warn: (message: string) => void) {
    this.#path = join(disks, clockDisk, clockPath)
    this.#store = store
    if (!existsSync(this.#path)) return
    const stored = Number(decodeText(readFileSync(this.#path)))
    if (isLabTime(stored)) this.#bound = stored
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
    this.#store(this.#bound)
  }
}
