import type { Entry } from './queue.ts'

/** Ready messages, ordered by priority and then sequence. Appending and taking the first are constant-time. */
export class ReadyList {
  readonly #levels: Level[]
  size = 0

  constructor(priorityMax: number) {
    this.#levels = Array.from({ length: priorityMax + 1 }, () => new Level())
  }

  add(entry: Entry): void {
    this.#levels[Math.min(entry.message.priority, this.#levels.length - 1)]!.add(entry)
    this.size++
  }

  first(): Entry | undefined {
    return this.#level()?.first()
  }

  take(): Entry | undefined {
    const entry = this.#level()?.take()
    if (entry) this.size--
    return entry
  }

  #level(): Level | undefined {
    if (this.size === 0) return undefined
    return this.#levels.findLast((level) => level.first() !== undefined)
  }

  *[Symbol.iterator](): Iterator<Entry> {
    for (const level of this.#levels.toReversed()) yield* level.all()
  }
}

/** The minimum number of consumed slots before a non-empty array is compacted. */
const slack = 1024

class Level {
  /** Slots of messages that were already taken are undefined. */
  #entries: (Entry | undefined)[] = []
  #head = 0

  first(): Entry | undefined {
    return this.#entries[this.#head]
  }

  take(): Entry | undefined {
    const entry = this.#entries[this.#head]
    if (!entry) return undefined
    this.#entries[this.#head++] = undefined
    if (this.#head === this.#entries.length || (this.#head >= slack && this.#head * 2 > this.#entries.length)) {
      this.#entries = this.#entries.slice(this.#head)
      this.#head = 0
    }
    return entry
  }

  add(entry: Entry): void {
    const entries = this.#entries
    if (entries.length === this.#head || entries.at(-1)!.sequence < entry.sequence) {
      entries.push(entry)
      return
    }
    let low = this.#head
    let high = entries.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (entries[middle]!.sequence < entry.sequence) low = middle + 1
      else high = middle
    }
    if (low === this.#head && this.#head > 0) entries[--this.#head] = entry
    else entries.splice(low, 0, entry)
  }

  all(): Entry[] {
    return this.#entries.slice(this.#head) as Entry[]
  }
}
