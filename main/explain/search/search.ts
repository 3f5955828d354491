import MiniSearch from 'minisearch'
import { moodOf, type Mood } from './mood.ts'
import { Spelling } from './spelling.ts'
import { keyTermsOf, partsOf, termOf, termsOf } from './terms.ts'
import { nameTerm, withoutNames, type Wish } from './wish.ts'

export interface SearchDocument {
  readonly id: string
  readonly name: string
  /** What users might type for it. */
  readonly phrasings: readonly string[]
  /** Words that go with each of its phrasings, as "learn" does for a lesson. */
  readonly around?: string
  /** Running text, which has many words by chance. */
  readonly text?: string
}

/** How a result matches, best first. A misspelt word is corrected beforehand. */
export const tiers = [
  /** The query is its name. */
  'name',
  /** Each word starts a word of its name. */
  'namePrefix',
  /** The wish has the same key words as its name or one of its phrasings. */
  'phrasing',
  /** Its name and phrasings have all key words. */
  'allWords',
  /** They have more than half, where a rare word counts for more. */
  'mostWords',
  /** It has all key words only with its text. */
  'text',
  /** It does not fit, and is shown only as near. */
  'someWords',
] as const
export type Tier = (typeof tiers)[number]

export interface Match {
  readonly tier: Tier
  /** Orders the matches of one tier. Higher is closer. */
  readonly closeness: number
}

export const byTier = (a: Tier, b: Tier): number => tiers.indexOf(a) - tiers.indexOf(b)
export const bestFirst = (a: Match, b: Match): number => byTier(a.tier, b.tier) || b.closeness - a.closeness
export const fits = (match: Match | undefined): boolean => match !== undefined && match.tier !== 'someWords'

export interface Search {
  readonly wish: Wish
  /** `subject` has the terms for what a result is about, such as an object's name and kind. */
  readonly match: (document: SearchDocument, subject?: readonly string[]) => Match | undefined
  /** The wish's key terms that a document's name or phrasings have. */
  readonly termsIn: (document: SearchDocument) => readonly string[]
  /** The search for what the wish asks of the objects that it names. */
  readonly inGeneral: Search | undefined
}

interface Indexed {
  readonly document: SearchDocument
  readonly phrasings: readonly {
    readonly terms: readonly string[]
    readonly keyTerms: readonly string[]
    readonly mood: Mood | undefined
  }[]
  readonly around: readonly string[]
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0)

export class SearchIndex {
  readonly spelling = new Spelling()
  readonly #indexed = new Map<string, Indexed>()
  readonly #index = new MiniSearch({
    fields: ['phrasings', 'text'],
    tokenize: (text) => [...termsOf(text), ...partsOf(text).map(termOf)],
    processTerm: (term) => term,
    searchOptions: { tokenize: (term) => [term] },
  })

  /** Adds a document, or replaces it if it has changed. */
  add(document: SearchDocument): void {
    const { id, name, around = '', text = '' } = document
    const known = this.#indexed.get(id)?.document
    if (known?.name === name && known.text === document.text) return
    if (known) this.#index.discard(id)
    const all = [name, ...document.phrasings].filter(Boolean)
    const phrasings = all.map((each) => [...new Set(termsOf(each))])
    this.#indexed.set(id, {
      document,
      phrasings: phrasings.map((terms, index) => ({ terms, keyTerms: keyTermsOf(terms), mood: moodOf(all[index]!) })),
      around: termsOf(around),
    })
    // "A" is dropped, and keeps the ends of two phrasings from forming a compound.
    this.#index.add({ id, phrasings: [...all, around].join(' a '), text })
    this.spelling.read([...all, around, text].join(' '))
  }

  search(wish: Wish): Search {
    const { terms, keyTerms } = wish
    const names = wish.names.map(nameTerm)
    const mood = moodOf(wish.text)
    const results = this.#index.search({ combineWith: 'OR', queries: [...terms] })
    const hits = new Map(results.map((hit) => [hit.id as string, hit]))
    const fieldsOf = (id: string, term: string): readonly string[] =>
      hits.get(id)?.terms.includes(term) ? hits.get(id)!.match[term]! : []
    // Inverse document frequency. A word that nothing has counts most: it is probably the subject, and is not covered.
    const rarities = new Map(
      terms.map((term) => {
        const count = results.filter((hit) => fieldsOf(hit.id as string, term).includes('phrasings')).length
        return [term, Math.log(1 + this.#index.documentCount / (1 + count))]
      }),
    )
    /** From 0 to 1: the mean of `value` over some terms, where a rare one counts for more. */
    const share = (some: readonly string[], value: (term: string) => number | boolean): number =>
      sum(some.map((term) => Number(value(term)) * rarities.get(term)!)) / sum(some.map((term) => rarities.get(term)!))
    const termsIn = ({ id }: SearchDocument): string[] =>
      keyTerms.filter((term) => fieldsOf(id, term).includes('phrasings'))

    /** How typical the wish's terms are of the phrasings, plus how much the wish and the nearest one have of each other. */
    function closenessOf(phrasings: Indexed['phrasings'], isGiven: (term: string) => boolean): number {
      const typical = share(terms, (term) => {
        const uses = phrasings.filter((each) => each.terms.includes(term)).length + Number(isGiven(term))
        return uses / (uses + 1)
      })
      const overlaps = phrasings.map((each) => {
        const others = each.terms.filter((term) => !terms.includes(term) && !isGiven(term))
        const common = share(terms, (term) => each.terms.includes(term) || isGiven(term))
        return (common * terms.length) / (terms.length + others.length)
      })
      return typical + Math.max(0, ...overlaps)
    }

    const match = (document: SearchDocument, subject: readonly string[] = []): Match | undefined => {
      const { id } = document
      const isMentioned = subject.some((term) => terms.includes(term))
      const isSubject = (term: string): boolean => isMentioned && subject.includes(term)
      if (keyTerms.length === 0 || (!hits.has(id) && !keyTerms.every(isSubject))) return undefined
      const { phrasings = [], around = [] } = this.#indexed.get(id) ?? {}
      const isGiven = (term: string): boolean => isSubject(term) || around.includes(term)
      const asked = keyTerms.filter((term) => !isGiven(term))
      const isSame = phrasings.some(
        (each) =>
          // "Run a pod on every node" has the key terms of "which node runs the pod".
          (!mood || !each.mood || mood === each.mood) &&
          asked.every((term) => each.terms.includes(term)) &&
          each.keyTerms.every((term) => terms.includes(term) || isSubject(term)),
      )
      // Its subject alone is no reason to offer it, and nor is a word that is the name of an object.
      const isOwn = (term: string): boolean =>
        !isSubject(term) && !names.includes(term) && fieldsOf(id, term).length > 0
      if (!isSame && !keyTerms.some(isOwn)) return undefined

      const own = termsIn(document)
      const inPhrasings = share(keyTerms, (term) => own.includes(term) || isSubject(term))
      const anywhere = share(keyTerms, (term) => fieldsOf(id, term).length > 0 || isSubject(term))
      const closeness = closenessOf(phrasings, isGiven)
      if (isSame) return { tier: 'phrasing', closeness }
      if (inPhrasings === 1) return { tier: 'allWords', closeness }
      if (inPhrasings > 1 - inPhrasings) return { tier: 'mostWords', closeness }
      if (anywhere === 1) return { tier: 'text', closeness: hits.get(id)!.score }
      return { tier: 'someWords', closeness: closeness + anywhere }
    }
    const general = withoutNames(wish)
    return { wish, match, termsIn, inGeneral: general && this.search(general) }
  }
}

/** The window's one index. Each search box adds its documents when it is first used. */
export const windowIndex = new SearchIndex()
