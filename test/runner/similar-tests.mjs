/**
 * Finds the slow files that use the same rare words as a source, such as a field, a flag or a button's name. A test often
 * reaches a small source through a whole cluster, where neither an import nor a row for its folder shows that.
 */

/** @type {(text: string) => Set<string>} Whole names, such as `throttled_usec`, and the words in them. */
function wordsIn(text) {
  const code = text.replace(/^import [^']*'.*/gm, '')
  const words = [...(code.match(/[a-z][\w-]{3,}/gi) ?? []), ...(code.match(/[A-Za-z][a-z]{2,}/g) ?? [])]
  return new Set(words.map((word) => word.toLowerCase().replace(/s$/, '')))
}

/**
 * Ranks by the cosine of the words' inverse document frequencies.
 *
 * @param {ReadonlyMap<string, string>} tests The text of each, by its path.
 * @returns {(path: string, text: string) => string[]}
 */
export function similarTestsIn(tests) {
  /** @type {Map<string, string[]>} */
  const users = new Map()
  for (const [path, text] of tests)
    for (const word of wordsIn(`${path}\n${text}`)) users.set(word, [...(users.get(word) ?? []), path])
  /** @type {(words: Iterable<string>) => Map<string, number>} */
  const scoresFor = (words) => {
    const scores = new Map()
    for (const word of words)
      for (const test of users.get(word) ?? [])
        scores.set(test, (scores.get(test) ?? 0) + Math.log(tests.size / users.get(word).length) ** 2)
    return scores
  }
  const squaredLengths = scoresFor(users.keys())
  return (path, text) =>
    [...scoresFor(wordsIn(`${path}\n${text}`))]
      .map(([test, score]) => ({ test, cosine: score / Math.sqrt(squaredLengths.get(test)) }))
      .filter(({ cosine }) => cosine > 0)
      .sort((a, b) => b.cosine - a.cosine)
      .map(({ test }) => test)
}
