import type { Dialect } from './dialects.ts'
import { awkEscapeAt } from './escapes.ts'
import { characterSource, PatternError } from './nodes.ts'

export interface Bracket {
  readonly negated: boolean
  /** The contents of a JavaScript set. */
  readonly members: string
  /** The offset after the closing `]`. */
  readonly end: number
}

/** One character, or the members of a class. `isBare` is false for an escaped or bracketed character. */
type Element = { readonly character: string; readonly isBare: boolean } | { readonly members: string }

const unmatched = 'Unmatched [, [^, [:, [., or [='
const mawkError = 'bad class -- [], [^] or ['

/** Parses the bracket expression whose `[` is before `start`. Throws PatternError. */
export function parseBracket(
  source: string,
  start: number,
  dialect: Dialect,
  classes: Readonly<Record<string, string>>,
): Bracket {
  const isMawk = dialect.library === 'mawk'
  const invalid = (message: string): PatternError => new PatternError(isMawk ? mawkError : message)
  const openers = (dialect.lacksClasses ? '' : ':') + (isMawk ? '' : '.=')
  const negated = source[start] === '^'
  const first = start + Number(negated)
  if (first === source.length) throw invalid('Invalid regular expression')
  let at = first

  const named = (kind: string): Element => {
    const end = source.indexOf(`${kind}]`, at + 2)
    if (end < 0) throw invalid(unmatched)
    const name = source.slice(at + 2, end)
    at = end + 2
    if (kind === ':') {
      if (!Object.hasOwn(classes, name)) throw invalid('Invalid character class name')
      return { members: classes[name]! }
    }
    if (name.length !== 1) throw invalid('Invalid collation character')
    return kind === '=' ? { members: characterSource(name) } : { character: name, isBare: false }
  }
  const element = (): Element => {
    if (at >= source.length) throw invalid(unmatched)
    const next = source[at + 1]
    if (source[at] === '[' && next !== undefined && openers.includes(next)) return named(next)
    if (isMawk && source[at] === '\\' && next !== undefined) {
      const [character, length] = awkEscapeAt(source, at) ?? [next, 2]
      at += length
      return { character, isBare: false }
    }
    const character = String.fromCodePoint(source.codePointAt(at)!)
    at += character.length
    return { character, isBare: true }
  }
  const range = (low: Element, high: Element): string => {
    if ('members' in low || 'members' in high) throw invalid('Invalid range end')
    const ends = [low.character, high.character].map(characterSource)
    if (low.character.codePointAt(0)! <= high.character.codePointAt(0)!) return ends.join('-')
    if (isMawk) return ends.join('\\-')
    if (dialect.emptyRanges) return ''
    throw invalid('Invalid range end')
  }

  let members = ''
  do {
    const isFirst = at === first
    const low = element()
    const isHyphen = 'character' in low && low.isBare && low.character === '-'
    if (isHyphen && !isFirst && !isMawk && source[at] !== ']') throw invalid('Invalid range end')
    if (source[at] === '-' && source[at + 1] !== ']' && 'character' in low) {
      at++
      members += range(low, element())
    } else members += 'members' in low ? low.members : characterSource(low.character)
  } while (source[at] !== ']')
  return { negated, members, end: at + 1 }
}
