/** Narrows what Tab offers as the word grows, and turns a candidate into an edit. A `line` ends at the cursor. */
import type { Candidate } from '../../../api/machinery/flags/candidate.ts'
import { escapeInside, partialCommand } from './completion-words.ts'

export type { Candidate }

/** Every candidate for a word, the commonest first. It is not narrowed to the letters typed so far. */
export interface Offer {
  readonly line: string
  readonly candidates: readonly Candidate[]
}

/** Deletes `remove` code points before the cursor, and then inserts `insert`. */
export interface LineEdit {
  readonly remove: number
  readonly insert: string
}

/** The start of a word that decides what can follow, such as `-`, `--output=`, `pod/` or `pod.spec.`. */
const stemOf = (word: string): string => /^(?:.*[=,/.:@{[\]]|[-$])?/s.exec(word)![0]

/**
 * The candidates that fit `line`, the best first. It is 'ended' once the cursor is in another word, and 'stale' once the
 * word has other candidates, as after the dot of `pod.spec.`, so that they must be asked for again.
 */
export function narrow(offer: Offer, line: string): readonly Candidate[] | 'ended' | 'stale' {
  const [asked, now] = [partialCommand(offer.line), partialCommand(line)]
  if (offer.line.slice(0, asked.start) !== line.slice(0, now.start)) return 'ended'
  return stemOf(asked.word) === stemOf(now.word) ? matching(offer.candidates, now.word) : 'stale'
}

const spellings = ({ text, aliases = [] }: Candidate): string[] => [text, ...aliases]
const begins = (candidate: Candidate, word: string): boolean => spellings(candidate).some((one) => one.startsWith(word))

/** Those that begin with the word. Without any, those that have it inside their name, and then in their description. */
export function matching(candidates: readonly Candidate[], word: string): readonly Candidate[] {
  const begun = candidates.filter((candidate) => begins(candidate, word))
  if (begun.length > 0) {
    const isExact = (candidate: Candidate): boolean => spellings(candidate).includes(word)
    return [...begun.filter(isExact), ...begun.filter((candidate) => !isExact(candidate))]
  }
  const stem = stemOf(word)
  const terms = wordsOf(word.slice(stem.length)).map((term) => term.replace(/(?<=...)s$/, ''))
  if (terms.length === 0) return []
  const near = candidates.filter(({ text }) => text.startsWith(stem))
  const named = near.filter(({ text }) => terms.every((term) => text.slice(stem.length).toLowerCase().includes(term)))
  const described = near.filter(({ text, description = '', keywords = '' }) => {
    const words = wordsOf(`${text.slice(stem.length)} ${description} ${keywords}`)
    return terms.every((term) => words.some((one) => one.startsWith(term)))
  })
  return [...new Set([...named, ...described])]
}

const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []

/** Replaces the word by a candidate. `after` is the text that follows the cursor. */
export function take(line: string, candidate: Candidate, after = ''): LineEdit {
  const isInsideWord = /^\S/.test(after)
  const text = after.startsWith('}') ? candidate.text.replace(/\}$/, '') : candidate.text
  return rewrite(line, text, candidate, !candidate.partial && !isInsideWord)
}

/**
 * What Tab does without being told which: it takes the only candidate, or adds what all of them share. A candidate that
 * does not begin with the word is a guess, which is only listed.
 */
export function extend(line: string, matches: readonly Candidate[], after = ''): LineEdit | undefined {
  const { word } = partialCommand(line)
  const [first] = matches
  if (!first || !begins(first, word)) return undefined
  if (matches.length === 1) return take(line, first, after)
  const common = [...first.text]
  for (const { text } of matches) while (!text.startsWith(common.join(''))) common.pop()
  const shared = common.join('')
  return shared.length > word.length && shared.startsWith(word) ? rewrite(line, shared, first, false) : undefined
}

/** Keeps as much of the typed word as `text` begins with, and so the user's own quotes. */
function rewrite(line: string, text: string, { isFieldPath }: Candidate, isFinished: boolean): LineEdit {
  const letters = [...line]
  for (let remove = 0; ; remove++) {
    const kept = letters.slice(0, letters.length - remove).join('')
    const { word, quote } = partialCommand(kept)
    const endsInEscape = quote !== "'" && /(?<!\\)(?:\\\\)*\\$/.test(kept)
    if (endsInEscape || !text.startsWith(word)) continue
    const rest = text.slice(word.length)
    const escape = (part: string): string => escapeInside(quote, part)
    const escaped = isFieldPath ? rest.replace(/[^{}[\]*]+/g, escape) : escape(rest)
    return { remove, insert: escaped + (isFinished ? `${quote} ` : '') }
  }
}
