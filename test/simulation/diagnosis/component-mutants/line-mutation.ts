import type { Random } from '../../../../main/kernel/random.ts'

export interface LineMutation {
  readonly text: string
  readonly before: string
  /** Undefined if the line was deleted. */
  readonly after: string | undefined
}

export const pick = <T>(random: Random, items: readonly T[]): T => items[random.below(items.length)]!

/** Drops, doubles or replaces a letter. */
export function slip(random: Random, word: string): string {
  const letters = [...word.matchAll(/[a-z]/gi)].map(({ index }) => index)
  if (letters.length === 0) return `${word}x`
  const at = pick(random, letters)
  const letter = word[at]!
  return word.slice(0, at) + pick(random, ['', letter + letter, letter === 'x' ? 'z' : 'x']) + word.slice(at + 1)
}

type Operator = (random: Random, line: string, text: string) => string | undefined

function replacing(pattern: RegExp, change: (random: Random, found: string, text: string) => string): Operator {
  return (random, line, text) => {
    const matches = [...line.matchAll(pattern)]
    if (matches.length === 0) return line
    const { index, 0: found } = pick(random, matches)
    return line.slice(0, index) + change(random, found, text) + line.slice(index + found.length)
  }
}

const filePath = /(?<![\w:/.])\/[\w./-]+\.\w+/g
const operators: readonly Operator[] = [
  replacing(/(?<=--)[a-z][\w-]+|(?<=^[\s-]*)[a-zA-Z][\w-]+/g, slip),
  replacing(/(?<=[=:] ?["']?|^\s*[a-z]+ )[\w/.][^\s"']*/g, slip),
  replacing(/(?<=[=:] ?["']?|^\s*[a-z]+ )[\w/.][^\s"']*/g, slip),
  replacing(/\b\d+\b/g, (random, number) => String(Number(number) + 1 + random.below(9))),
  replacing(/\b(?:true|false)\b/g, (_, value) => String(value !== 'true')),
  replacing(filePath, (random, _, text) => pick(random, text.match(filePath) ?? [])),
  replacing(/:(?= |$)|[{}\]]/g, () => ''),
  () => undefined,
]

/** Changes or deletes one line, without knowing what any line means. */
export function mutateLine(random: Random, text: string): LineMutation {
  const lines = text.split('\n')
  // Most lines of a default configuration are empty values, which nothing reads.
  const candidates = [...lines.keys()].filter(
    (at) => !/^\s*(?:#|$)|[:=] *(?:0s?|""|''|null|\{\}|\[\]|false)$/.test(lines[at]!),
  )
  for (;;) {
    const at = pick(random, candidates)
    const before = lines[at]!
    const after = pick(random, operators)(random, before, text)
    // Deleting applies to every line, and would otherwise be the commonest change.
    if (after === before || (after === undefined && random.chance(0.6))) continue
    return { text: lines.toSpliced(at, 1, ...(after === undefined ? [] : [after])).join('\n'), before, after }
  }
}
