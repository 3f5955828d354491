import { joined, markedParts, proseOf, unmarked, withMarks, type Prose } from './marked-text.ts'

/**
 * Splits a marked text into sentences. A full stop inside a marked name or a quotation ends none. A quoted message stays
 * with the sentence before it, so that a shortened text keeps both or neither.
 */
export function sentencesOf(sentences: Prose): Prose[] {
  const text = withMarks(sentences)
  const prose = proseOf(text).replace(/(?<=“)[^“”]*(?=”)/g, ({ length }) => '_'.repeat(length))
  const gaps = Array.from(
    prose.matchAll(/(?<=[.?”]) (?!The message is “)(?=[A-Z`]|kube|etcd|systemd)/g),
    ({ index }) => index,
  )
  return [-1, ...gaps].map((gap, index) => text.slice(gap + 1, gaps[index])).filter(Boolean)
}

/** Joins the sentences that are present. */
export const paragraph = (...sentences: readonly (Prose | false | undefined)[]): Prose =>
  joined(
    sentences.flatMap((each) => each || []),
    ' ',
  )

export const wordLengths = (text: Prose): number[] =>
  Array.from(unmarked(text).matchAll(/\S+/g), ([word]) => word.length)

export const wordCount = (text: Prose): number => wordLengths(text).length

/** Counts a marked name as one word, even if it has spaces. */
export const proseWordCount = (text: Prose): number => proseOf(text).split(' ').length

/** Makes a key that is equal for two texts whose words differ only in numbers. Marked names keep their digits. */
export const withoutNumbers = (text: Prose): string =>
  markedParts(text)
    .map(({ source, isCode }) => (isCode ? source : source.replace(/\d+/g, '')))
    .join('')
