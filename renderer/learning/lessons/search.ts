import type { Kind } from '../../../main/api/kinds/kind.ts'
import type { LessonSummary } from '../../../preload/contract/lessons.ts'

export type KindNames = Pick<Kind, 'kind' | 'plural' | 'shortNames'>

/** The lessons that match every word, best first. A word may be any name that kubectl accepts for a kind. */
export function searchLessons(
  lessons: readonly LessonSummary[],
  query: string,
  kinds: readonly KindNames[],
): LessonSummary[] {
  const terms = wordsOf(query).map((word) => matcher(word, kinds))
  if (terms.length === 0) return []
  return lessons
    .map((lesson) => {
      const { title, keywords, topics, description, kind = '', level = '' } = lesson
      // In ascending order of weight.
      const fields = [`${description} ${kind} ${level}`, topics.join(' '), keywords.join(' '), title].map(indexed)
      return { lesson, ranks: terms.map((matches) => fields.findLastIndex(matches) + 1) }
    })
    .filter(({ ranks }) => !ranks.includes(0))
    .map(({ lesson, ranks }) => ({ lesson, rank: ranks.reduce((sum, rank) => sum + rank) }))
    .sort((a, b) => b.rank - a.rank)
    .map(({ lesson }) => lesson)
}

interface Field {
  readonly words: readonly string[]
  /** Also includes the parts of camel-case names such as NetworkPolicy. */
  readonly parts: readonly string[]
}

function matcher(word: string, kinds: readonly KindNames[]): (field: Field) => boolean {
  const stem = singular(word)
  const named = kinds.filter(({ kind, plural, shortNames }) =>
    [kind.toLowerCase(), plural, ...shortNames].some((name) => name === word || name === stem),
  )
  const names = named.flatMap(({ kind, plural }) => [kind.toLowerCase(), plural])
  // Short names match only whole words: "sa" must not match "sale", nor "cka" "ckad".
  const isWhole = word === 'cka' || named.some(({ shortNames }) => shortNames.includes(word) && word.length < 4)
  return ({ words, parts }) =>
    words.some((own) => names.includes(own)) ||
    parts.some((part) => (isWhole ? part === word : part.startsWith(word) || singular(part) === stem)) ||
    // Languages written without spaces need substring matching.
    (/\P{ASCII}/u.test(word) && words.some((own) => own.includes(word)))
}

function indexed(text: string): Field {
  const words = wordsOf(text)
  return { words, parts: [...words, ...wordsOf(text.replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' '))] }
}

function wordsOf(text: string): string[] {
  const plain = text.normalize('NFKD').replace(/[\u0300-\u036f]/g, '')
  return plain.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
}

function singular(word: string): string {
  return word.length < 3 ? word : word.replace(/ies$/, 'y').replace(/(?<=ss)es$|(?<!s)s$/, '')
}
