import type { Command } from './command.ts'

/** Past this or `bytesMax`, the oldest go first. */
export const changesMax = 200
/** A change that wrote more objects and files has no undo. */
const effectsMax = 200
const bytesMax = 8 * 1024 * 1024

/** The log's entries that may have changed the cluster, for Find the change. */
export class Changes {
  /** In the order of their first effects. */
  readonly list: Command[] = []
  #count = 0
  #bytes = 0

  add(command: Command): void {
    if (command.changeId >= 0) return
    command.changeId = this.#count++
    if (this.list.push(command) > changesMax) this.#dropOldest()
  }

  /** Adds the command, and returns whether it may keep one more effect. */
  admits(command: Command, bytes: number): boolean {
    this.add(command)
    command.lostEffects ||=
      command.writes.length + command.edits.length >= effectsMax || command.bytes + bytes > bytesMax
    if (command.lostEffects) return false
    command.bytes += bytes
    this.#bytes += bytes
    while (this.#bytes > bytesMax && this.list[0] !== command) this.#dropOldest()
    return true
  }

  /** Its story may stay, and must not keep the old versions in memory. */
  #dropOldest(): void {
    const oldest = this.list.shift()!
    this.#bytes -= oldest.bytes
    oldest.lostEffects = true
    oldest.writes.length = oldest.edits.length = 0
  }
}
