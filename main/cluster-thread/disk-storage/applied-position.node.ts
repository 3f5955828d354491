import { closeSync, mkdirSync, openSync, readFileSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { removePathSync } from '../../kernel/busy-files.node.ts'
import type { LogPosition } from './redo-records.node.ts'

/** A reserved name in the disks folder. */
export const appliedFolder = 'lab_redo_applied'

/**
 * The last record that was applied to the files. A log that ends before it has lost its end. It is never flushed: a
 * stale value after a power loss only makes that check more lenient.
 */
export class AppliedPosition {
  readonly #folder: string
  readonly #path: string
  #descriptor: number | undefined

  constructor(disks: string) {
    this.#folder = join(disks, appliedFolder)
    this.#path = join(this.#folder, 'position')
  }

  /** Undefined if the file is missing or damaged. */
  read(): LogPosition | undefined {
    try {
      const [, log, serial] = /^([\da-f]{16}) (\d{15})\n$/.exec(readFileSync(this.#path, 'utf8')) ?? []
      return log === undefined ? undefined : { log, serial: Number(serial) }
    } catch {
      return undefined
    }
  }

  /** Overwrites the file in place, which needs no new disk space. */
  write({ log, serial }: LogPosition): void {
    if (this.#descriptor === undefined) {
      mkdirSync(this.#folder, { recursive: true, mode: 0o700 })
      this.#descriptor = openSync(this.#path, 'w', 0o600)
    }
    const bytes = Buffer.from(`${log} ${String(serial).padStart(15, '0')}\n`)
    writeSync(this.#descriptor, bytes, 0, bytes.length, 0)
  }

  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor)
    this.#descriptor = undefined
  }

  /** Call after `close`, when the log is empty. */
  remove(): void {
    removePathSync(this.#folder)
  }
}
