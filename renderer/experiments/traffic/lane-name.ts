/** A name in three parts. Only the first and the last may be shortened. */
export type LaneName = readonly [before: string, distinct: string, after: string]

const wordsOf = (name: string): string[] => name.match(/rev \d+\s*|[^\s-]*[\s-]+|[^\s-]+/g) ?? []

/** Finds the words that tell `name` from the other `names`: for each, the first word in which they differ. */
export function splitLaneName(name: string, names: readonly string[]): LaneName {
  const words = wordsOf(name)
  const differences = names
    .filter((other) => other !== name)
    .map((other) => wordsOf(other))
    .map((other) => words.findIndex((word, index) => word !== other[index]))
    // Names that differ from the start stay different when their ends are cut.
    .filter((index) => index > 0)
  if (differences.length === 0) return ['', '', name]
  const [from, to] = [Math.min(...differences), Math.max(...differences) + 1]
  return [words.slice(0, from).join(''), words.slice(from, to).join(''), words.slice(to).join('')]
}
