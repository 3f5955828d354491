import { proseOf, withMarks, type Prose } from './marked-text.ts'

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
