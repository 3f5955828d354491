/** Masks known secret values in text. It works on fragments, so it holds for a text that was already cut. */
import { withMarks, type Prose, type SameText } from '../../../text/marked-text.ts'
import { commonWords } from './common-words.ts'
import { folded } from './readings.ts'
import { fragmentLength, type Run, type ValueIndex } from './value-index.ts'

export const mask = '••••••'

/** Returns the same text if it has no secret value. */
export type TextMask = <T extends Prose>(text: T) => SameText<T>

/** Lets a mask of plain text take sentences too. It must leave their marks alone. */
export const asTextMask =
  (masked: (text: string) => string): TextMask =>
  (words) =>
    masked(withMarks(words))

interface PublicNames {
  readonly joined: string
  readonly words: ReadonlySet<string>
}

const wordsIn = (text: string): string[] => text.match(/[\p{L}\p{N}]+/gu) ?? []
const wordCharacter = /[\p{L}\p{N}]/u
/** The marks around a value belong to the sentence, even if the value has some too. */
const edge = /[\s`'"]/

function publicNamesOf(names: readonly string[]): PublicNames {
  const joined = folded([...new Set(names)].join('\0'))
  return { joined, words: new Set(wordsIn(joined)) }
}

/** Masking a name or a common word would garble the text, and give away what the value holds. */
function isOrdinary(run: Run, text: string, index: ValueIndex, names: PublicNames): boolean {
  const isKnown = (word: string): boolean =>
    names.words.has(word) || commonWords.has(word) || commonWords.has(word.replace(/s$/, ''))
  const core = run.text.replace(/^[^\p{L}\p{N}]|[^\p{L}\p{N}]$/gu, '')
  if (isKnown(run.text) || (core.length >= 4 && names.joined.includes(run.text.trim()))) return true
  if (index.holdsValue(run)) return false
  if (isKnown(core) || (core.length >= 4 && names.joined.includes(core))) return true
  let { start, end } = run
  if (/^(?:…|\.{3})/.test(text.slice(end, end + 3))) return false
  while (start > 0 && wordCharacter.test(text[start - 1]!) && wordCharacter.test(text[start]!)) start--
  while (end < text.length && wordCharacter.test(text[end]!) && wordCharacter.test(text[end - 1]!)) end++
  const words = wordsIn(folded(text.slice(start, end))).filter((word) => word.length > 3 && !/^\d{1,5}$/.test(word))
  return words.length > 0 && words.every(isKnown)
}

/**
 * Drops the pieces of words at both ends of a run. A script's `const answer =` shares `t answer ` with "not answer in",
 * only by chance. What is left counts if it is still as long as a fragment.
 */
function withWholeWords(run: Run, text: string, index: ValueIndex): Run[] {
  const isProse = /^[a-z]* [a-z ]*$/.test(run.text) && run.end - run.start === run.text.length
  if (!isProse || !index.isOnlyInFile(run) || index.holdsValue(run)) return [run]
  const words = run.text.split(' ')
  const isPiece = (word: string, neighbour = ''): boolean => word.length < fragmentLength && /[a-z]/i.test(neighbour)
  if (isPiece(words[0]!, text[run.start - 1])) words[0] = ''
  if (isPiece(words.at(-1)!, text[run.end])) words.pop()
  const whole = words.join(' ').trim()
  const start = run.start + run.text.indexOf(whole)
  return whole.length < fragmentLength ? [] : [{ start, end: start + whole.length, text: whole }]
}

/** `names` are those that the screen shows anyway. They are read only if a text has a part of a value. */
export function textMask(indexes: readonly ValueIndex[], names: () => readonly string[], shown = mask): TextMask {
  let known: PublicNames | undefined
  return (words) => {
    const text = withMarks(words)
    const runs = indexes.flatMap((index) =>
      index
        .runsIn(text)
        .flatMap((run) => withWholeWords(run, text, index))
        .filter((run) => !isOrdinary(run, text, index, (known ??= publicNamesOf(names())))),
    )
    let result = ''
    let copied = 0
    for (let { start, end } of runs.sort((a, b) => a.start - b.start)) {
      while (start < end && edge.test(text[start]!)) start++
      while (start < end && edge.test(text[end - 1]!)) end--
      if (start === end || end <= copied) continue
      if (start > copied || copied === 0) result += text.slice(copied, start) + shown
      copied = end
    }
    return copied === 0 ? text : result + text.slice(copied)
  }
}

/** An error about a Secret can quote the whole request, whose values nothing has stored. */
export const withoutQuotedObject = (error: string): string =>
  error.replace(/(?<=Invalid value: ")(?:map\[|\{).*(?=": )/s, mask)
