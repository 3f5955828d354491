import { forEachChild, type Command, type SyntaxNode, type Word, type WordPart } from 'unbash'
import { parseJoined } from './joined-substitutions.ts'

/** Text that reaches the program as it is, or null for an expansion. */
type Piece = string | null

const separator = '\0'

/** Returns undefined for a part with text of its own that the program need not get, such as `$(…)` or `${A:-text}`. */
function piecesOf(part: Word | WordPart): Piece[] | undefined {
  switch (part.type) {
    case 'Word':
    case 'DoubleQuoted': {
      if (!part.parts) return part.type === 'Word' ? [part.value] : []
      const pieces = part.parts.map(piecesOf)
      return pieces.every((each) => each !== undefined) ? pieces.flat() : undefined
    }
    case 'Literal':
    case 'SingleQuoted':
    case 'AnsiCQuoted':
      return [part.value]
    case 'SimpleExpansion':
      return [null]
    case 'ParameterExpansion':
      return part.operation || part.index ? undefined : [null]
    case 'ArithmeticExpansion':
      return /^\$\(\([\w\s+*/%()-]*\)\)$/.test(part.text) ? [null] : undefined
    case 'Glob':
      return /^[*?]+$/.test(part.text) ? [null] : undefined
    default:
      return undefined
  }
}

/** Tells whether `text` has these runs in order, with anything between them, and nothing around them. */
function hasRuns(text: string, [first = '', ...others]: readonly string[]): boolean {
  const last = others.pop()
  if (last === undefined) return text === first
  if (!text.startsWith(first)) return false
  let reached = first.length
  for (const run of others) {
    const at = text.indexOf(run, reached)
    if (at < 0) return false
    reached = at + run.length
  }
  return text.slice(reached).endsWith(last)
}

function canBecome(words: readonly Word[], argv: readonly string[]): boolean {
  const runs = ['']
  for (const word of words) {
    const pieces = piecesOf(word)
    if (!pieces) return false
    const [start] = pieces
    if (word.text.startsWith('~/') && start) pieces.splice(0, 1, null, start.slice(1))
    for (const piece of [...pieces, separator]) {
      if (piece === null) runs.push('')
      else runs[runs.length - 1] += piece
    }
  }
  return hasRuns(argv.join(separator) + separator, runs)
}

function wordsOf({ name, args }: Command): Word[] {
  return name && args.every((each) => each.type === 'Word') ? [name, ...args] : []
}

/**
 * Finds the words of a line that became `argv`, with their quotes and variables. Apart from those, they have no text that
 * `argv` lacks. Returns undefined unless exactly one spelling in the line fits.
 */
export function typedWords(line: string, argv: readonly string[]): readonly Word[] | undefined {
  const found = new Map<string, Word[]>()
  const visit = (node: SyntaxNode): void => {
    const words = node.type === 'Command' ? wordsOf(node) : []
    if (words.length > 0 && canBecome(words, argv)) found.set(words.map(({ text }) => text).join(separator), words)
    forEachChild(node, visit)
  }
  visit(parseJoined(line))
  return found.size === 1 ? [...found.values()][0] : undefined
}
