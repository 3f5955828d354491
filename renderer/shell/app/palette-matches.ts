import type { FoundEntry, PaletteEntry } from '../../shared/design/palette-entry.ts'
import { moodOf } from '../../../main/explain/search/mood.ts'
import { bestFirst, byTier, fits, type Match, type Search } from '../../../main/explain/search/search.ts'

const shownMax = 60
/** Of the results that lack some of the words. */
const partialMax = 6
const nearMax = 4
/** Of each sort of reading, unless it is found by name. */
const readingMax = 4

function hasWord(text: string, word: string): boolean {
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1))
    if (!/\w/.test(text[at - 1] ?? '')) return true
  return false
}

/** How an entry has each word as typed, such as part of a pod's name. `query` is in lower case. */
export function matchName(query: string, entry: Omit<PaletteEntry, 'id' | 'run'>): Match | undefined {
  const closeness = entry.minor ? 0 : entry.fact ? 1 : 2
  if (query === '') return { tier: 'namePrefix', closeness }
  const title = entry.title.toLowerCase()
  if (title === query) return { tier: 'name', closeness }
  const words = query.match(/[^\s/]+/g) ?? [query]
  const others = words.filter((word) => !(entry.fact ? title.includes(word) : hasWord(title, word)))
  if (!others.every((word) => hasWord(entry.hint.toLowerCase(), word))) return undefined
  // As in `deployment web`.
  const isNamed = others.length === 0 || (entry.fact && words.includes(title))
  if (entry.minor || !isNamed) return { tier: 'allWords', closeness: 0 }
  const isStart = words.some((word) => title.startsWith(word))
  return { tier: 'namePrefix', closeness: Number(isStart) + Number(words.includes(title)) }
}

/** A lesson or view knows no object by name, and may still be about what the wish asks of one. */
function generalMatch({ inGeneral }: Search, { document, subject, reading }: PaletteEntry): Match | undefined {
  const found = document && !subject && reading !== 'manual' ? inGeneral?.match(document) : undefined
  if (!found || byTier(found.tier, reading ? 'mostWords' : 'phrasing') > 0) return undefined
  // The names are words that it lacks.
  return { ...found, tier: 'mostWords' }
}

function matchOf(query: string, search: Search, entry: PaletteEntry): Match | undefined {
  const { wish, match } = search
  const { document, subject } = entry
  const isMeant = document && (!subject || subject.some((term) => wish.terms.includes(term)))
  const found = isMeant ? match(document, subject) : undefined
  const named = matchName(query, entry)
  // "Story" starts a word of several names, and is a phrasing of one.
  if (named?.tier === 'namePrefix' && found?.tier === 'phrasing') return { ...named, closeness: named.closeness + 1 }
  // A heading, or one keyword of a lesson, equals a wish by chance.
  const isChance = entry.reading === 'manual' || (entry.reading !== undefined && wish.keyTerms.length === 1)
  const wished: Match | undefined = isChance && found?.tier === 'phrasing' ? { ...found, tier: 'allWords' } : found
  return [named, wished, generalMatch(search, entry)].filter((each) => each !== undefined).sort(bestFirst)[0]
}

interface Ranked {
  readonly entry: PaletteEntry
  readonly match: Match
}

/** What the user names exactly must come first even if it is disabled, or Enter would run something else. */
const isLast = ({ entry, match }: Ranked): boolean => entry.disabled === true && match.tier !== 'name'
const isPartial = ({ match }: Ranked): boolean => byTier(match.tier, 'allWords') > 0
/** Where several have every word: what acts on this cluster, then a two-minute question, then other reading. */
function sortOf(ranked: Ranked): number {
  const { reading } = ranked.entry
  return !reading || isPartial(ranked) ? 0 : reading === 'question' ? 1 : 2
}

/** It changes the cluster at once, or leaves it, and teaches nothing. */
const isDrastic = ({ entry }: Ranked): number => Number(Boolean(entry.warning ?? entry.destroys) && !entry.reading)

/** A question gets an answer before an action that matches as well. */
const inOrder = (a: Ranked, b: Ranked, isQuestion: boolean): number =>
  Number(isLast(a)) - Number(isLast(b)) ||
  byTier(a.match.tier, b.match.tier) ||
  (isQuestion ? isDrastic(a) - isDrastic(b) : 0) ||
  sortOf(a) - sortOf(b) ||
  bestFirst(a.match, b.match)

export interface Matches {
  readonly entries: readonly PaletteEntry[]
  /** False if they are only the nearest. */
  readonly fits: boolean
}

/** One ranking of what was `found` for a wish, and of the entries that the query names or asks for. */
export function paletteMatches(
  query: string,
  search: Search,
  entries: readonly PaletteEntry[],
  found: readonly FoundEntry[],
): Matches {
  const typed = query.trim().toLowerCase()
  const all: Ranked[] = found.map((entry) => ({ entry, match: entry.match }))
  for (const entry of entries) {
    const match = matchOf(typed, search, entry)
    if (match && !(isLast({ entry, match }) && isPartial({ entry, match }))) all.push({ entry, match })
  }
  const anyFits = all.some((each) => fits(each.match) && !isLast(each))
  const isQuestion = moodOf(typed) === 'question'
  const counts = new Map<string, number>()
  const isWithin = (max: number, key: string): boolean => counts.set(key, (counts.get(key) ?? 0) + 1).get(key)! <= max
  const shown = all
    .filter(({ match }) => !anyFits || fits(match))
    .sort((a, b) => inOrder(a, b, isQuestion))
    .slice(0, 2 * shownMax)
    // An action on an object can also be an entry of its own.
    .filter(({ entry: { id, title, hint } }) => isWithin(1, `id ${id}`) && isWithin(1, `${title}\n${hint}`))
    .filter(({ entry }) => !entry.reading || matchName(typed, entry) || isWithin(readingMax, entry.reading))
    .filter((each) => !isPartial(each) || isWithin(partialMax, 'partial'))
  return { entries: shown.slice(0, anyFits ? shownMax : nearMax).map(({ entry }) => entry), fits: anyFits }
}
