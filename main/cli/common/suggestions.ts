interface Named {
  readonly name: string
  readonly hidden?: boolean
  readonly suggestFor?: readonly string[]
}

/** The text that cobra appends to "unknown command", or '' if no command has a similar name. */
export function suggestions(commands: readonly Named[], word: string): string {
  const close = commands.filter(
    ({ name, hidden, suggestFor }) =>
      !hidden &&
      (distance(name, word.toLowerCase()) <= 2 || name.startsWith(word.toLowerCase()) || suggestFor?.includes(word)),
  )
  return close.length > 0 ? `\n\nDid you mean this?\n${close.map(({ name }) => `\t${name}\n`).join('')}` : ''
}

/** Levenshtein distance. */
function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, index) => index)
  for (let i = 1; i <= a.length; i++) {
    const next = [i]
    for (let j = 1; j <= b.length; j++)
      next[j] = Math.min(row[j]! + 1, next[j - 1]! + 1, row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1))
    row = next
  }
  return row[b.length]!
}
