/** Narrows what Tab offers as the word grows, and turns a candidate into an edit. A `line` ends at the cursor. */
import type { Candidate } from '../../../api/machinery/flags/candidate.ts'
import { nearnessTo, type Named } from '../../../api/machinery/flags/nearness.ts'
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
  if (stemOf(asked.word) !== stemOf(now.word)) return 'stale'
  const { candidates } = offer
  // An offer has only the nested fields that are near the word that it was made for.
  const isSearch =
    candidates.some(({ isFieldPath }) => isFieldPath) && !candidates.some((each) => begins(each, now.word))
  return isSearch && asked.word !== now.word ? 'stale' : matching(candidates, now.word)
}

const spellings = ({ text, aliases = [] }: Candidate): string[] => [text, ...aliases]
const begins = (candidate: Candidate, word: string): boolean => spellings(candidate).some((one) => one.startsWith(word))

/** A longer text is no attempt at a name, and comparing it would be slow. */
const guessLengthMax = 200
/** Puts a seldom used name that fits exactly behind a usual one that only its description fits. */
const seldomWeight = 0.35

/** A name this near to the word is listed even beside names that begin with it. */
const rivalScoreMin = 0.65

/** Those that begin with the word. Without any, the word is a guess, and all that belong at its place are listed. */
export function matching(candidates: readonly Candidate[], word: string): readonly Candidate[] {
  const begun = candidates.filter((candidate) => begins(candidate, word))
  if (begun.length === 0) return nearestFirst(candidates, word, 0)
  const isExact = (candidate: Candidate): boolean => spellings(candidate).includes(word)
  const ordered = [...begun.filter(isExact), ...begun.filter((candidate) => !isExact(candidate))]
  // A guess at a flag or a field may begin another by chance: `--username` is global, and `--docker-username` is meant.
  const stem = stemOf(word)
  const isAllSeldom = begun.every(({ isSeldom }) => isSeldom)
  const mayBeGuess = (stem === '-' || begun[0]?.isFieldPath) && /\w\w/.test(word.slice(stem.length))
  if (!mayBeGuess || (begun.length === 1 && !isAllSeldom)) return ordered
  const others = candidates.filter((candidate) => !begun.includes(candidate))
  const rivals = nearestFirst(others, word, rivalScoreMin)
  return isAllSeldom ? [...rivals, ...ordered] : [...ordered, ...rivals]
}

function nearestFirst(candidates: readonly Candidate[], word: string, scoreMin: number): Candidate[] {
  const stem = sharedStem(candidates, word)
  if (word.length - stem.length > guessLengthMax) return []
  const nearness = nearnessTo(word.slice(stem.length))
  const scoreOf = (candidate: Candidate): number =>
    Math.max(...namesOf(candidate, stem).map(nearness)) * (candidate.isSeldom ? seldomWeight : 1)
  return candidates
    .filter(({ text }) => text.startsWith(stem))
    .map((candidate) => ({ candidate, score: scoreOf(candidate) }))
    .filter(({ score }) => score >= scoreMin)
    .sort((a, b) => b.score - a.score)
    .map(({ candidate }) => candidate)
}

/** Finds the longest stem of the word that some candidate has too. The rest of the word is the guess. */
function sharedStem(candidates: readonly Candidate[], word: string): string {
  let stem = stemOf(word)
  const isShared = (): boolean => candidates.some(({ text }) => text.startsWith(stem))
  while (stem !== '' && !isShared()) stem = stemOf(stem.slice(0, -1))
  return stem
}

function namesOf(candidate: Candidate, stem: string): Named[] {
  const description = `${candidate.description ?? ''} ${candidate.keywords ?? ''}`
  if (candidate.isFieldPath) {
    const steps = candidate.label.split('.')
    return [{ name: steps.at(-1) ?? '', parents: steps.slice(0, -1), description }]
  }
  const [name = '', ...aliases] = spellings(candidate).map((one) =>
    one.startsWith(stem) ? one.slice(stem.length) : one,
  )
  return [{ name, description }, ...aliases.map((alias) => ({ name: alias }))]
}

/** Returns the part of the word that none of `matches` begins with, or undefined if one begins with the word. */
export function unmatchedPart(word: string, matches: readonly Candidate[]): string | undefined {
  if (matches.length === 0 || matches.some((candidate) => begins(candidate, word))) return undefined
  const stem = sharedStem(matches, word)
  // A flag's dash and a variable's dollar sign are part of its name.
  return (stem.length > 1 && word.slice(stem.length).replace(/^["']/, '')) || word
}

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

const escapePath = (quote: string, path: string): string =>
  path.replace(/"|[^{}[\]*"]+/g, (part) => (part === quote && quote === '"' ? '\\"' : escapeInside(quote, part)))

/** Keeps as much of the typed word as `text` begins with, and so the user's own quotes. */
function rewrite(line: string, text: string, { isFieldPath }: Candidate, isFinished: boolean): LineEdit {
  const letters = [...line]
  for (let remove = 0; ; remove++) {
    const kept = letters.slice(0, letters.length - remove).join('')
    const { word, quote } = partialCommand(kept)
    const endsInEscape = quote !== "'" && /(?<!\\)(?:\\\\)*\\$/.test(kept)
    if (endsInEscape || !text.startsWith(word)) continue
    const rest = text.slice(word.length)
    // JSON is easier to read inside single quotes than with a backslash before each of its quotes.
    const opened = isFieldPath && quote === '' && rest.includes('"') ? "'" : ''
    const escaped = (isFieldPath ? escapePath : escapeInside)(quote || opened, rest)
    return { remove, insert: opened + escaped + (isFinished ? `${quote || opened} ` : '') }
  }
}
