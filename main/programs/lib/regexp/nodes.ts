import type { PatternNode } from '../../../api/machinery/regexp/syntax.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

/** What the POSIX and Perl parsers build their trees from. Atoms are JavaScript source for the `u` flag. */

/** An invalid pattern. The message is that of the real tool's library. */
export class PatternError extends SyntaxError {}

/** A valid construct that has no translation. */
export class UntranslatablePattern extends NotSimulatedError {
  readonly construct: string

  constructor(construct: string) {
    super(`${construct} in a regular expression`, 'the command fails', { exitCode: 2 })
    this.construct = construct
  }
}

/** The members of `[:name:]` in the C locale. */
export const characterClasses: Readonly<Record<string, string>> = {
  alpha: 'a-zA-Z',
  digit: '0-9',
  alnum: 'a-zA-Z0-9',
  upper: 'A-Z',
  lower: 'a-z',
  space: '\\t-\\r ',
  blank: ' \\t',
  punct: '!-\\/:-@\\[-`{-~',
  xdigit: '0-9a-fA-F',
  print: ' -~',
  graph: '!-~',
  cntrl: '\\x00-\\x1f\\x7f',
}

const wideBlanks = '\\u1680\\u2000-\\u2006\\u2008-\\u200a\\u205f\\u3000'
const widePunctuation = '\\p{P}\\p{S}\\p{No}\\p{Cf}\\xa0\\u2007\\u202f'

/** The same in C.UTF-8. */
export const unicodeClasses: Readonly<Record<string, string>> = {
  ...characterClasses,
  alpha: '\\p{Alphabetic}',
  alnum: '\\p{Alphabetic}\\p{Nd}',
  upper: '\\p{Uppercase}',
  lower: '\\p{Lowercase}',
  space: `\\t-\\r \\u2028\\u2029${wideBlanks}`,
  blank: ` \\t${wideBlanks}`,
  punct: widePunctuation,
  print: ' -~\\xa0-\\u2027\\u202a-\\ud7ff\\ue000-\\u{10ffff}',
  graph: `\\p{L}\\p{M}\\p{N}\\p{Co}${widePunctuation}`,
  cntrl: '\\p{Cc}\\u2028\\u2029',
}

/** Bytes that are not UTF-8. In a UTF-8 locale, neither a dot nor a negated set matches them. */
export const rawBytes = '\\u{dc80}-\\u{dcff}'

export const controlEscapes: Readonly<Record<string, string>> = {
  a: '\x07',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
}

/** The parsers and the matcher recurse over nested groups. */
export const nestingMax = 250

/** Source that matches the character, inside or outside a set. */
export function characterSource(character: string): string {
  return /\w/.test(character) ? character : `\\u{${character.codePointAt(0)!.toString(16)}}`
}

export const sequence = (items: readonly PatternNode[]): PatternNode => ({ type: 'sequence', items })

export const choice = (items: readonly PatternNode[]): PatternNode =>
  items.length === 1 ? items[0]! : { type: 'choice', items }

/** A test that consumes nothing. Only a bare atom is taken to be one character wide, so this one is wrapped. */
export const assertion = (source: string): PatternNode => sequence([{ type: 'atom', source }])

/** Requires the node to match a whole line, or a whole word of the given characters. */
export function delimited(node: PatternNode, whole: 'line' | 'word' | undefined, word: string): PatternNode {
  if (whole === undefined) return node
  const [before, after] = whole === 'line' ? ['^', '$'] : [`(?<![${word}])`, `(?![${word}])`]
  return sequence([assertion(before), node, assertion(after)])
}

export function someNode(node: PatternNode, test: (node: PatternNode) => boolean): boolean {
  if (test(node)) return true
  if ('items' in node) return node.items.some((item) => someNode(item, test))
  return 'body' in node && someNode(node.body, test)
}
