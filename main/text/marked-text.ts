/** Sentences are output only: code writes them with `prose`, passes them on, and draws them. It never reads their words. */

declare const hasMarks: unique symbol
declare const refusesTemplates: unique symbol

/** The compiler refuses a symbol in a plain template or a sum, and the linter refuses an object in `join` or `String`. */
type Marked = (symbol & { readonly [refusesTemplates]: true }) | { readonly [hasMarks]: true }

/**
 * Words for a reader, in which names and values may be marked as code. It has no string methods. At run time it is a string
 * in which backticks are the marks, so it can be compared, sent to a window and stored.
 */
export type Prose = string | Marked

/** The result of a function that adds no mark: a plain string stays one. */
export type SameText<T extends Prose> = [T] extends [string] ? string : Prose

/** Draws a sentence with its backticks, for a place that shows Markdown's marks, such as an assistant's answer. */
export const withMarks = (sentence: Prose): string => sentence as string

/** Writes a sentence or a part of one: prose`Pod ${code(name)} is not Ready.` */
export const prose = (
  words: TemplateStringsArray,
  ...values: readonly (Prose | number | bigint | undefined)[]
): Prose => words.reduce((text, next, index) => `${text}${values[index - 1] as string}${next}`)

export const joined = <T extends Prose>(parts: readonly T[], separator: string): SameText<T> =>
  parts.map(withMarks).join(separator)

/** The room that a sentence takes, with its marks. */
export const lengthOf = (sentence: Prose): number => withMarks(sentence).length

/** Ends a clause. A question, and a sentence that has ended, stay as they are. */
export const withFullStop = <T extends Prose>(words: T): SameText<T> => withMarks(words).replace(/[^.?]$/, '$&.')

/** Two backticks are an empty value. */
const fenceMin = 3

/** Marks a name or a value. As in Markdown, a longer fence marks one that has backticks. */
export function code(value: string | number | undefined): Prose {
  const text = String(value ?? '')
  const longest = (text.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 0)
  if (longest === 0) return `\`${text}\``
  const fence = '`'.repeat(Math.max(fenceMin, longest + 1))
  return `${fence} ${text} ${fence}`
}

/** Lets a plain text, such as a program's message, stand in a marked one. If it has backticks, all of it becomes code. */
export const literal = (text: string): Prose => (text.includes('`') ? code(text) : text)

/** Quotes a program's message in a sentence of its own, without the full stop. */
export const quotation = (message: Prose): Prose => prose`The message is “${message}”`

export interface MarkedPart {
  readonly text: string
  readonly isCode: boolean
  /** With its marks. */
  readonly source: string
}

export function markedParts(sentence: Prose): MarkedPart[] {
  return Array.from(
    withMarks(sentence).matchAll(/(`{3,}) (.*?) \1|`([^`]*)`|[^`]+|`/gs),
    ([source, , fenced, plain]) => ({
      text: fenced ?? plain ?? source,
      isCode: (fenced ?? plain) !== undefined,
      source,
    }),
  )
}

/** For a place that shows plain text. */
export const unmarked = (sentence: Prose): string =>
  markedParts(sentence)
    .map(({ text }) => text)
    .join('')

export const namesIn = (sentence: Prose): string[] =>
  markedParts(sentence).flatMap(({ text, isCode }) => (isCode ? text : []))

/** Changes each marked name, and none of the words around it. */
export const mapNames = (sentence: Prose, change: (name: string) => string): Prose =>
  joined(
    markedParts(sentence).map(({ text, isCode, source }) => (isCode ? code(change(text)) : source)),
    '',
  )

/** Overwrites each marked name with backticks, so that a search finds only prose, at its index. Only for this folder. */
export const proseOf = (text: Prose): string =>
  markedParts(text)
    .map(({ source, isCode }) => (isCode ? '`'.repeat(source.length) : source))
    .join('')

/** A full stop inside a marked name ends no sentence. */
export function firstSentence<T extends Prose>(sentences: T): SameText<T> {
  const text = withMarks(sentences)
  const end = proseOf(text).search(/\.(?= |$)/)
  return end < 0 ? text : text.slice(0, end + 1)
}
