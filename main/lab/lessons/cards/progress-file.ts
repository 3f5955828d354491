import { existsSync } from 'node:fs'
import { join } from 'node:path'
import * as v from 'valibot'
import { updateSharedFile } from '../../../kernel/shared-file.node.ts'
import { readProgress } from '../progress/read-progress.ts'

const version = 1

const count = v.pipe(v.number(), v.finite(), v.minValue(0))
/** Milliseconds since 1970. */
const time = v.pipe(count, v.maxValue(Date.UTC(9999, 0)))
const entries = {
  /** The latest result. */
  passed: v.boolean(),
  seconds: count,
  reviewedAt: time,
  dueAt: time,
  reviews: count,
  /** The rest is the scheduler's model of the learner's memory. */
  lapses: count,
  stability: v.pipe(count, v.minValue(0.001)),
  difficulty: v.pipe(count, v.minValue(1), v.maxValue(10)),
}
export const cardProgressSchema = v.looseObject({
  version: v.literal(version),
  /** By id. The entry of a card that this release lacks is kept. */
  cards: v.record(v.string(), v.looseObject(entries)),
  /** When each command first succeeded. */
  commands: v.record(v.string(), time),
})

export type CardRecord = v.InferOutput<v.ObjectSchema<typeof entries, undefined>>
export type CardProgress = v.InferOutput<typeof cardProgressSchema>

export function emptyCardProgress(): CardProgress {
  return { version, cards: {}, commands: {} }
}

/** Results of cards, and the commands that were used. A damaged or newer file is an error, never overwritten. */
export class CardProgressFile {
  readonly #path: string

  constructor(home: string) {
    this.#path = join(home, 'card-progress.json')
  }

  read(): CardProgress {
    if (!existsSync(this.#path)) return emptyCardProgress()
    return readProgress(this.#path, cardProgressSchema, version)
  }

  recordCard(id: string, update: (previous: CardRecord | undefined) => CardRecord): CardRecord {
    let record!: CardRecord
    this.change(({ cards }) => {
      record = update(cards[id])
      cards[id] = { ...cards[id], ...record }
    })
    return record
  }

  recordCommands(commands: readonly string[], now: number): void {
    if (commands.length === 0) return
    const seen = this.read().commands
    if (commands.every((command) => command in seen)) return
    this.change((progress) => {
      for (const command of commands) progress.commands[command] ??= now
    })
  }

  /** An unreadable file is set aside, because no saved file has its content. */
  reset(): void {
    updateSharedFile(this.#path, ({ setAside }) => {
      try {
        this.read()
      } catch {
        setAside()
      }
      return `${JSON.stringify(emptyCardProgress(), null, 2)}\n`
    })
  }

  change(change: (progress: CardProgress) => void): void {
    updateSharedFile(this.#path, () => {
      const progress = this.read()
      change(progress)
      return `${JSON.stringify(progress, null, 2)}\n`
    })
  }
}
