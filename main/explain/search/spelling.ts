import SearchableMap from 'minisearch/SearchableMap'
import { isDropped, isKind, isWeak, partsOf, termOf, wordsOf } from './terms.ts'

/** A shorter word is one slip away from too many others. */
const lengthMin = 4
/** A shorter word with one wrong letter is more often another word. */
const wrongLetterLengthMin = 6
const twoSlipsLengthMin = 9
const lengthMax = 40

const isSwap = (typed: string, word: string): boolean =>
  Array.from(typed).some(
    (letter, at) => typed.slice(0, at) + typed.charAt(at + 1) + letter + typed.slice(at + 2) === word,
  )

function isSlip(typed: string, word: string, distance: number): boolean {
  // People seldom miss the first letter.
  if (typed[0] !== word[0] || word.length < lengthMin) return false
  if (isSwap(typed, word) || typed.length >= twoSlipsLengthMin) return true
  return distance === 1 && (typed.length !== word.length || typed.length >= wrongLetterLengthMin)
}

/** Corrects words to those of the texts that it has read. */
export class Spelling {
  readonly #words = new SearchableMap<null>()
  readonly #uses = new Map<string, number>()
  readonly #terms = new Set<string>()

  read(text: string): void {
    for (const word of [...wordsOf(text), ...partsOf(text)]) {
      const uses = this.#uses.get(word) ?? 0
      this.#uses.set(word, uses + 1)
      if (uses > 0) continue
      this.#terms.add(termOf(word))
      this.#words.set(word, null)
    }
  }

  /** The nearest and most used word that an unknown one may stand for, or else the word itself. */
  correct(typed: string, mayBeUnfinished = false): string {
    const word = typed.toLowerCase()
    if (!/^[a-z]+$/.test(word) || word.length < lengthMin || word.length > lengthMax) return typed
    if (isDropped(word) || isKind(word) || isWeak(termOf(word)) || this.#terms.has(termOf(word))) return typed
    const longer = mayBeUnfinished ? [...this.#words.atPrefix(word).keys()] : []
    const candidates = [
      ...longer.map((each) => ({ each, slips: 0 })),
      ...[...this.#words.fuzzyGet(word, 2)]
        .filter(([each, [, distance]]) => isSlip(word, each, distance))
        .map(([each, [, distance]]) => ({ each, slips: isSwap(word, each) ? 1 : distance })),
    ]
    const uses = (each: string): number => this.#uses.get(each)!
    return candidates.sort((a, b) => a.slips - b.slips || uses(b.each) - uses(a.each))[0]?.each ?? typed
  }
}
