import { existsSync, mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import * as v from 'valibot'
import { writePrivate } from '../../store/lab-file.ts'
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
const schema = v.looseObject({
  version: v.literal(version),
  /** By id. The entry of a card that this release lacks is kept. */
  cards: v.record(v.string(), v.looseObject(entries)),
  /** When each command first succeeded. */
  commands: v.record(v.string(), time),
})

export type CardRecord = v.InferOutput<v.ObjectSchema<typeof entries, undefined>>
export type CardProgress = v.InferOutput<typeof schema>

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
    return readProgress(this.#path, schema, version)
  }

  /** Reads the file again first, because other Orrery processes share it. */
  recordCard(id: string, update: (previous: CardRecord | undefined) => CardRecord): CardRecord {
    const progress = this.read()
    const record = update(progress.cards[id])
    progress.cards[id] = { ...progress.cards[id], ...record }
    this.#write(progress)
    return record
  }

  recordCommands(commands: readonly string[], now: number): void {
    if (commands.length === 0) return
    const progress = this.read()
    const unseen = commands.filter((command) => !(command in progress.commands))
    for (const command of unseen) progress.commands[command] = now
    if (unseen.length > 0) this.#write(progress)
  }

  #write(progress: CardProgress): void {
    mkdirSync(dirname(this.#path), { recursive: true })
    writePrivate(this.#path, `${JSON.stringify(progress, null, 2)}\n`, true)
  }
}
