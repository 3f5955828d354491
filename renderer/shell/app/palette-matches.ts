import type { PaletteEntry } from '../../shared/design/palette-entry.ts'

const shownMax = 60

/**
 * How well an entry's name contains each word as typed, such as part of a pod's name; 0 is no match. With an empty
 * query, views and commands rank above objects.
 */
export function matchScore(query: string, entry: Omit<PaletteEntry, 'id' | 'run'>): number {
  const rank = entry.fact ? 1 : 2
  const base = entry.minor ? 0.5 : rank
  if (query === '') return base
  const title = entry.title.toLowerCase()
  let score = 0
  for (const word of query.toLowerCase().split(/\s+/)) {
    if (title === word) score += 50
    else if (title.startsWith(word)) score += 20
    else if (title.includes(word)) score += 10
    else if (entry.hint.toLowerCase().includes(word)) score += 4
    else if (entry.keywords?.toLowerCase().includes(word)) score += 2
    else return 0
  }
  return score + base
}

/** The entries that the query names, then what the search has `found` for it, and last the disabled ones. */
export function paletteMatches(
  query: string,
  entries: readonly PaletteEntry[],
  found: readonly PaletteEntry[],
): PaletteEntry[] {
  const named = entries
    .map((entry) => ({ entry, score: matchScore(query, entry) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .map(({ entry }) => entry)
  const enabled = named.filter(({ disabled }) => !disabled).slice(0, shownMax)
  const others = found.filter(({ id }) => !enabled.some((entry) => entry.id === id))
  // What the user names exactly must come first even if it is disabled, or Enter would run something else.
  const [exact, rest] = [true, false].map((isExact) =>
    named.filter(({ disabled, title }) => disabled && (title.toLowerCase() === query.toLowerCase()) === isExact),
  )
  return [...exact!, ...enabled, ...others, ...rest!]
}
