import type { Spelling } from './spelling.ts'
import { isCount, isDropped, isKind, isWeak, keyTermsOf, kindsByName, termsOf } from './terms.ts'

/** What the user typed, reduced to what it asks for. */
export interface Wish {
  /** With its misspelt words corrected. */
  readonly text: string
  readonly terms: readonly string[]
  readonly keyTerms: readonly string[]
  /** The names of objects in it. */
  readonly names: readonly string[]
  /** Its last small number, such as a count of replicas. That is no term. */
  readonly count: number | undefined
}

const termsMax = 40
const token = /[\p{L}\p{N}]+(?:[.-][\p{L}\p{N}]+)*/gu

/** A name is one term, however many words it has. */
export const nameTerm = (name: string): string => termsOf(name).join('')

export function parseWish(query: string, spelling: Spelling, exists: (name: string) => boolean = () => false): Wish {
  const isName = (word: string): boolean => !isKind(word) && !isDropped(word) && !isWeak(nameTerm(word)) && exists(word)
  const text = query.toLowerCase().replace(token, (word, at: number) => {
    const isWhole = isName(word) || /^['’]t/.test(query.slice(at + word.length))
    return isWhole ? word : spelling.correct(word, at + word.length === query.length)
  })
  const names = [...new Set(text.match(token)?.filter(isName))]
  const isJoined = (word: string): boolean => names.includes(word) && termsOf(word).length > 1
  // Alone, a short name such as `no` is no English word.
  const plain = termsOf(kindsByName.get(text.trim()) ?? text.replace(token, (word) => (isJoined(word) ? '' : word)))
  const all = [...new Set([...plain, ...names.filter(isJoined).map(nameTerm)])].slice(0, termsMax)
  const terms = all.filter((term) => !isCount(term))
  const count = plain.findLast((term) => /^\d{1,5}$/.test(term))
  return {
    text,
    terms,
    keyTerms: keyTermsOf(terms, names.map(nameTerm)),
    // "API server" does not mean a Deployment named api.
    names: names.filter((name) => terms.includes(nameTerm(name))),
    count: count === undefined ? undefined : Number(count),
  }
}

/** Undefined if the wish names no object, or says nothing more. */
export function withoutNames(wish: Wish): Wish | undefined {
  const names = wish.names.map(nameTerm)
  const terms = wish.terms.filter((term) => !names.includes(term))
  if (names.length === 0 || terms.every(isWeak)) return undefined
  return { ...wish, terms, keyTerms: keyTermsOf(terms), names: [] }
}
