import type { Component } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import type { Match, SearchDocument } from '../../../main/explain/search/search.ts'
import type { Prose } from '../../../main/text/marked-text.ts'

export interface PaletteEntry {
  readonly id: string
  readonly title: string
  readonly hint: string
  /** What wishes are matched with. Without it, only its name finds it. */
  readonly document?: SearchDocument
  /** Terms for what it is about, where entries share a document. A wish must have one of them. */
  readonly subject?: readonly string[]
  /** A sentence under the title. Backticks mark names and values. */
  readonly detail?: Prose | undefined
  /** The command that it types or stands for. */
  readonly command?: string | undefined
  /**
   * Set if it changes the cluster at once, or switches labs. The palette then asks first, and says this. An action that
   * destroys work has none, because it asks by itself.
   */
  readonly warning?: string | undefined
  /** Typing its whole title counts as the answer to that question. */
  readonly isConfirmedByName?: boolean
  /** It asks by itself, and like an entry with a warning it yields to a harmless one that fits as well. */
  readonly destroys?: boolean | undefined
  /** A part of its name counts for no more than other words do. */
  readonly minor?: boolean
  /** It teaches a subject, so an answer or action that fits as well comes first. */
  readonly reading?: 'question' | 'lesson' | 'card' | 'manual'
  readonly icon?: Component | undefined
  readonly mark?: HealthMark
  /** The title is cluster data, such as an object name. */
  readonly fact?: boolean
  /** Its key, as the user reads it. */
  readonly keys?: string
  readonly disabled?: boolean
  readonly run: () => void
}

/** An entry that was made for one wish. */
export interface FoundEntry extends PaletteEntry {
  readonly match: Match
}

/** The warning of an entry that shows another cluster in place of the user's lab. */
export const leavesLab = (what: string): string => `This leaves your lab for ${what}. Your lab is kept.`
