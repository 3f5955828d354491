import type { Resource } from '../../shared/api/discovery.ts'

/** Lists what kubectl calls the kind, in lower case. */
export function kindNames({ kind, plural, singular, shortNames }: Resource): string[] {
  return [kind.toLowerCase(), plural, singular, ...shortNames]
}

/** Finds whole names first, then names that start with the word, then those that contain it. */
export function rankedByName<T>(entries: readonly T[], names: (entry: T) => readonly string[], word: string): T[] {
  const tests = [
    (name: string): boolean => name === word,
    (name: string): boolean => name.startsWith(word),
    (name: string): boolean => name.includes(word),
  ]
  return entries
    .map((entry) => ({ entry, rank: tests.findIndex((test) => names(entry).some((name) => name && test(name))) }))
    .filter(({ rank }) => rank >= 0)
    .sort((a, b) => a.rank - b.rank)
    .map(({ entry }) => entry)
}
