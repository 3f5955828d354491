import { code as marked, joined, markedParts, prose, type Prose } from '../../../text/marked-text.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'
import type { Hint } from '../../../../preload/contract/hints.ts'

/** What a rule knows about a mistake. `find-hint.ts` turns it into a hint. */
export interface Advice extends Pick<Hint, 'topic' | 'place' | 'rule' | 'finding' | 'findingId'> {
  /** Says what is wrong, and then what to do. The last sentence needs no full stop. */
  readonly text: Prose
  /** The corrected command, which replaces the failed one in its pipeline. */
  readonly argv?: readonly string[] | undefined
  /** A command that must run before the correction. */
  readonly first?: readonly string[] | undefined
  /** A command that reads the correction's output. */
  readonly pipe?: readonly string[] | undefined
  /** The typed redirections have become part of `argv`. */
  readonly holdsRedirects?: boolean
  /** Runs the correction on this machine. */
  readonly machine?: string
}

export const syntax = (text: Prose, argv?: readonly string[]): Advice => ({ topic: 'syntax', text, argv })
export const state = (text: Prose, argv?: readonly string[]): Advice => ({ topic: 'cluster', text, argv })
/** Adds the sentence for lessons that hide diagnoses. It may name only what the user typed. */
export const withoutState = (advice: Advice, rule: Prose): Advice => ({ ...advice, rule })

/** Characters that a terminal acts on, or that hide or reorder text. */
export const invisible = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/u

const codeLengthMax = 120
const listedMax = 5

/** Escapes what is invisible, and the backtick, which would end a marked name. */
export function plain(text: string): string {
  const escape = (character: string): string => `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`
  return Array.from(text, (each) => (each === '`' || invisible.test(each) ? escape(each) : each)).join('')
}

/** Marks a name or value in a sentence. */
export function code(text: string | number): Prose {
  const whole = String(text) || "''"
  return marked(plain(whole.length > codeLengthMax ? `${whole.slice(0, codeLengthMax)}…` : whole))
}

/** Escapes the names and words of a sentence that was not written for a terminal. */
export const escaped = (sentence: Prose): Prose =>
  joined(
    markedParts(sentence).map(({ text, isCode }) => (isCode ? code(text) : plain(text))),
    '',
  )

/** Marks each name as code, and joins them as in "a, b and c". */
export function listOf(names: readonly string[], conjunction: 'and' | 'or' = 'and', max = listedMax): Prose {
  return proseList([...new Set(names)].map(code), max, conjunction)
}

/** Asks about a likely typo. */
export const didYouMean = (...names: readonly string[]): Prose => prose`Did you mean ${listOf(names, 'or')}?`

export const withArticle = (noun: string): string => `${/^[aeio]/i.test(noun) ? 'an' : 'a'} ${plain(noun)}`

/** Returns the only item, or undefined if there are none or several. */
export const only = <T>(items: readonly T[]): T | undefined => (items.length === 1 ? items[0] : undefined)
