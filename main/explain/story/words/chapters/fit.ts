/** Shortens a story's chapters until they fit, the least important words first. */
import type { Prose } from '../../../../text/marked-text.ts'
import { wordLengths } from '../../../../text/sentences.ts'
import type { StoryEvent } from '../../acts/event.ts'
import type { ActorDeed } from '../../acts/phrases.ts'

/**
 * How long a line is kept. `extra` and `routine` lines are dropped first, and then `normal` ones. The others are never
 * dropped. A `cause` gives the reason for a fault or a long wait, and has only forms that keep that reason.
 */
export const ranks = { extra: 0, routine: 1, normal: 2, essential: 3, deciding: 4, cause: 5 } as const
export type Rank = (typeof ranks)[keyof typeof ranks]

/** A part of a chapter's text. */
export interface Line {
  /** The longest first. */
  readonly forms: readonly Prose[]
  readonly rank: Rank
  readonly isDiagnosis: boolean
  /** Set if the line describes only one actor's events. */
  readonly events?: readonly StoryEvent[]
  /** The event whose object the line names first. */
  readonly shown?: StoryEvent
  /** Set only with `events`. */
  readonly deed?: ActorDeed | undefined
  /** Of the lines with one topic, only the first is shown. By default, the topic is the text. */
  readonly topic?: string | undefined
}

export interface Room {
  readonly words: number
  readonly chapters: number
}

/** A longer word, such as a path or a volume's name, takes the room of several. */
const wordLengthMax = 24
const averageWordLength = 6

/** Measures the room that a text takes in the panel, in words of average length. */
export const roomOf = (text: Prose): number =>
  wordLengths(text).reduce(
    (sum, length) => sum + (length > wordLengthMax ? Math.ceil(length / averageWordLength) : 1),
    0,
  )

/** A line, and the index of the form that it has now. */
interface Slot {
  readonly line: Line
  form: number | 'dropped'
}

/** The cuts, in the order in which they are made. A gap in the chain of events is worse than a shortened line. */
const cuts: readonly (readonly ['shorten' | 'drop', Rank])[] = [
  ['shorten', ranks.extra],
  ['shorten', ranks.routine],
  ['drop', ranks.extra],
  ['shorten', ranks.normal],
  ['shorten', ranks.essential],
  ['drop', ranks.routine],
  ['drop', ranks.normal],
  ['shorten', ranks.deciding],
  ['shorten', ranks.cause],
]

const textOf = ({ line, form }: Slot): Prose => (form === 'dropped' ? '' : (line.forms[form] ?? ''))

/** Chooses a form for each line of a story, or drops the line. */
class Fitting {
  readonly #slots: readonly Slot[]
  readonly #wordsMax: number

  constructor(slots: readonly Slot[], wordsMax: number) {
    this.#slots = slots
    this.#wordsMax = wordsMax
  }

  /** Cuts lines of one rank, from the end of the story, for as long as it is too long. */
  cut(how: 'shorten' | 'drop', rank: Rank): void {
    for (const slot of this.#ofRank(rank).reverse()) {
      if (how === 'shorten') this.#chooseForm(slot, slot.line.forms.length - 1)
      else if (this.#isTooLong()) slot.form = 'dropped'
    }
  }

  /** Gives lines of one rank their longest form that fits. */
  lengthen(rank: Rank): void {
    for (const slot of this.#ofRank(rank)) if (slot.form !== 'dropped') this.#chooseForm(slot, slot.form)
  }

  /** Brings back the dropped lines of one rank whose shortest form fits. */
  restore(rank: Rank): void {
    for (const slot of this.#ofRank(rank).filter(({ form }) => form === 'dropped')) {
      slot.form = slot.line.forms.length - 1
      if (this.#isTooLong()) slot.form = 'dropped'
    }
  }

  #chooseForm(slot: Slot, shortest: number): void {
    slot.form = 0
    while (slot.form < shortest && this.#isTooLong()) slot.form++
  }

  #ofRank(rank: Rank): Slot[] {
    return this.#slots.filter(({ line }) => line.rank === rank)
  }

  #isTooLong(): boolean {
    return this.#slots.reduce((sum, slot) => sum + roomOf(textOf(slot)), 0) > this.#wordsMax
  }
}

/** Returns each chapter's lines, each with the one form that is shown. A chapter may be left with none. */
export function fitted(chapters: readonly (readonly Line[])[], wordsMax: number): Line[][] {
  const slots = chapters.map((lines) => lines.map((line): Slot => ({ line, form: 0 })))
  const fitting = new Fitting(slots.flat(), wordsMax)
  for (const [how, rank] of cuts) fitting.cut(how, rank)
  // The last cut may have left room to take back earlier ones.
  for (const rank of [ranks.cause, ranks.deciding]) fitting.lengthen(rank)
  for (const rank of [ranks.normal, ranks.routine]) fitting.restore(rank)
  for (const rank of [ranks.essential, ranks.normal, ranks.routine]) fitting.lengthen(rank)
  return slots.map((own) => own.filter(textOf).map((slot) => ({ ...slot.line, forms: [textOf(slot)] })))
}
