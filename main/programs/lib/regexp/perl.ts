import type { PatternNode, PatternSyntax } from '../../../api/machinery/regexp/syntax.ts'
import {
  assertion,
  characterSource,
  choice,
  delimited,
  nestingMax,
  PatternError,
  rawBytes,
  sequence,
  someNode,
  UntranslatablePattern,
} from './nodes.ts'
import { Pattern } from './pattern.ts'
import { Cursor, readEscape, readSet, wordCharacters } from './perl-characters.ts'

export interface PerlOptions {
  readonly ignoreCase?: boolean
  /** Whether the text is in a UTF-8 locale. Otherwise each of its characters is a byte. */
  readonly utf8?: boolean
  /** Whether `$` does not also match before a final newline, as in grep. */
  readonly dollarEndOnly?: boolean
  /** What a match must span. */
  readonly whole?: 'line' | 'word'
}

/** Compiles a PCRE2 pattern. Throws PatternError if it is invalid, and UntranslatablePattern if it is not simulated. */
export function perlPattern(source: string, options: PerlOptions = {}): Pattern {
  return new Pattern('perl', new PerlParser(source, options).parse())
}

const repeatMax = 65_535
const quantifier = /([*+?])|\{(\d+)(?:,(\d*))?\}/y
const word = `[${wordCharacters}]`
const boundary = `(?<!${word})(?=${word})|(?<=${word})(?!${word})`
const anchors: Readonly<Record<string, string>> = {
  b: `(?:${boundary})`,
  B: `(?!${boundary})`,
  A: '^',
  z: '$',
  Z: '(?=\\n?$)',
}

class PerlParser {
  readonly #cursor: Cursor
  readonly #options: PerlOptions
  readonly #names = new Map<string, number>()
  readonly #references: string[] = []
  /** The letters of the modifiers in effect, as set by `(?i)`. */
  #modifiers: string
  #groups = 0
  #depth = 0

  constructor(source: string, options: PerlOptions) {
    this.#cursor = new Cursor(withQuotesResolved(source))
    this.#options = options
    this.#modifiers = options.ignoreCase ? 'i' : ''
  }

  parse(): PatternSyntax {
    const body = this.#alternatives()
    if (!this.#cursor.atEnd) throw new PatternError('unmatched closing parenthesis')
    if (someNode(body, isVariableLookbehind)) throw new PatternError('lookbehind assertion is not fixed length')
    if (this.#references.some((name) => !this.#names.has(name) && !(Number(name) > 0 && Number(name) <= this.#groups)))
      throw new PatternError('reference to non-existent subpattern')
    const root = delimited(body, this.#options.whole, wordCharacters)
    return { root, groups: this.#groups, names: this.#names, hasReferences: this.#references.length > 0 }
  }

  #alternatives(): PatternNode {
    const cursor = this.#cursor
    const branches: PatternNode[] = []
    do {
      const items: PatternNode[] = []
      for (this.#skipComments(); !cursor.atEnd && !cursor.take(/(?=[|)])/y); this.#skipComments())
        items.push(this.#unrepeatable() ?? this.#repeated(this.#atom()))
      branches.push(sequence(items))
    } while (cursor.take(/\|/y))
    return choice(branches)
  }

  #skipComments(): void {
    this.#cursor.take(this.#modifiers.includes('x') ? /(?:[\t-\r ]|#[^\n]*|\(\?#[^)]*\))*/y : /(?:\(\?#[^)]*\))*/y)
  }

  /** Anchors, `\K` and modifiers. */
  #unrepeatable(): PatternNode | undefined {
    const found = this.#cursor.take(/([$^])|\\([bBAzZK])|\(\?([imsx]*(?:-[imsx]*)?)\)/y)
    if (!found) return undefined
    const [, sign, letter, modifiers] = found
    if (modifiers !== undefined) {
      this.#modify(modifiers)
      return sequence([])
    }
    if (letter !== undefined) return letter === 'K' ? { type: 'keep' } : assertion(anchors[letter]!)
    if (this.#modifiers.includes('m')) return assertion(sign === '^' ? '(?:^|(?<=\\n)(?!$))' : '(?![^\\n])')
    return assertion(sign === '^' || this.#options.dollarEndOnly ? sign! : anchors.Z!)
  }

  #modify(change: string): void {
    const [on = '', off = ''] = change.split('-')
    this.#modifiers = [...new Set(this.#modifiers + on)].filter((letter) => !off.includes(letter)).join('')
  }

  /** Reads a quantifier. */
  #bounds(): readonly [number, number] | undefined {
    const found = this.#cursor.take(quantifier)
    if (!found) return undefined
    const [, sign, from, to = from] = found
    const min = sign ? Number(sign === '+') : Number(from)
    const bounded = to ? Number(to) : Infinity
    const max = sign === '?' ? 1 : bounded
    if (min > repeatMax || (to && max > repeatMax)) throw new PatternError('number too big in {} quantifier')
    if (min > max) throw new PatternError('numbers out of order in {} quantifier')
    return [min, max]
  }

  #repeated(body: PatternNode): PatternNode {
    this.#skipComments()
    const bounds = this.#bounds()
    if (!bounds) return body
    const [min, max] = bounds
    const mode = this.#cursor.take(/[?+]/y)?.[0]
    const repeat: PatternNode = { type: 'repeat', min, max, lazy: mode === '?', body }
    return mode === '+' ? { type: 'atomic', body: repeat } : repeat
  }

  #atom(): PatternNode {
    const cursor = this.#cursor
    const utf8 = this.#options.utf8 ?? false
    if (this.#bounds()) throw new PatternError('quantifier does not follow a repeatable item')
    if (cursor.take(/\(/y)) return this.#group()
    if (cursor.take(/\[/y)) return this.#matching(readSet(cursor, utf8))
    if (cursor.take(/\./y)) return this.#matching(this.#modifiers.includes('s') ? '[^]' : '[^\\n]')
    if (!cursor.take(/\\/y)) return this.#matching(characterSource(cursor.take(/./suy)![0]))
    if (cursor.take(/N(?!\{\D)/y)) return this.#matching('[^\\n]')
    if (cursor.take(/R/y)) {
      const pair = sequence([this.#matching('\\r'), this.#matching('\\n')])
      return { type: 'atomic', body: choice([pair, this.#matching('[\\n-\\r\\x85\\u2028\\u2029]')]) }
    }
    const reference = this.#referenceName()
    if (reference !== undefined) return this.#reference(reference)
    const element = readEscape(cursor, utf8)
    if ('character' in element) return this.#matching(characterSource(element.character))
    // Properties keep their case, even with (?i).
    return element.source.includes('\\p{')
      ? { type: 'atom', ...element, ignoreCase: false }
      : this.#matching(element.source)
  }

  #matching(source: string): PatternNode {
    const isOpen = this.#options.utf8 && source.includes('[^')
    const ignoreCase = this.#modifiers.includes('i')
    return { type: 'atom', source: isOpen ? `(?![${rawBytes}])${source}` : source, ignoreCase }
  }

  #referenceName(): string | undefined {
    const cursor = this.#cursor
    const start = cursor.at
    const digits = cursor.take(/[1-9]\d*/y)?.[0]
    if (digits !== undefined && (/^(?:.$|[89])/.test(digits) || Number(digits) <= this.#groups)) return digits
    // Any other number is an octal escape.
    cursor.at = start
    const name = cursor.take(/g-?\d+|g\{-?\w+\}|k(?:<\w+>|'\w+'|\{\w+\})/y)?.[0].replace(/^.|[{}<>']/g, '')
    return name?.startsWith('-') ? String(this.#groups + 1 + Number(name)) : name
  }

  #reference(group: string): PatternNode {
    this.#references.push(group)
    return { type: 'reference', group, ignoreCase: this.#modifiers.includes('i') }
  }

  #group(): PatternNode {
    const cursor = this.#cursor
    const reference = cursor.take(/\?P=(\w+)\)/y)
    if (reference) return this.#reference(reference[1]!)
    const outer = this.#modifiers
    const name = cursor.take(/\?(?:P?<([a-zA-Z_]\w*)>|'([a-zA-Z_]\w*)')/y)?.[0].replace(/^\?P?.|.$/g, '')
    const kind = name === undefined ? cursor.take(/\?(<?[=!]|>|[imsx]*(?:-[imsx]*)?:)/y)?.[1] : undefined
    const other = name === undefined && kind === undefined ? cursor.take(/\?.?|\*[A-Za-z:]+/sy) : null
    if (other) throw new UntranslatablePattern(`(${other[0]}`)
    if (kind?.endsWith(':')) this.#modify(kind.slice(0, -1))
    const index = kind === undefined ? ++this.#groups : 0
    if (name !== undefined && this.#names.has(name))
      throw new PatternError('two named subpatterns have the same name (PCRE2_DUPNAMES not set)')
    if (name !== undefined) this.#names.set(name, index)
    if (++this.#depth > nestingMax) throw new PatternError('parentheses are too deeply nested')
    const body = this.#alternatives()
    if (!cursor.take(/\)/y)) throw new PatternError('missing closing parenthesis')
    this.#depth--
    this.#modifiers = outer
    if (kind === undefined) return checkedGroup(index, name, body)
    if (kind === '>') return { type: 'atomic', body }
    return kind.endsWith(':') ? body : lookaround(kind, body)
  }
}

function checkedGroup(index: number, name: string | undefined, body: PatternNode): PatternNode {
  if (someNode(body, (node) => node.type === 'reference' && (Number(node.group) === index || node.group === name)))
    throw new UntranslatablePattern('a back-reference inside its own group')
  return { type: 'group', index, body }
}

function lookaround(kind: string, body: PatternNode): PatternNode {
  if (someNode(body, ({ type }) => type === 'keep')) throw new UntranslatablePattern('\\K inside a lookaround')
  const behind = kind.startsWith('<')
  if (behind && someNode(body, ({ type }) => type === 'reference'))
    throw new UntranslatablePattern('a back-reference inside a lookbehind')
  return { type: 'look', behind, negated: kind.endsWith('!'), body }
}

function isVariableLookbehind(node: PatternNode): boolean {
  if (node.type !== 'look' || !node.behind) return false
  return (node.body.type === 'choice' ? node.body.items : [node.body]).some((branch) =>
    Number.isNaN(fixedWidth(branch)),
  )
}

/** The number of characters that the node always matches, or NaN. */
function fixedWidth(node: PatternNode): number {
  switch (node.type) {
    case 'atom':
      // Assertions are the atoms that have no case.
      return node.ignoreCase === undefined ? 0 : 1
    case 'sequence':
      return node.items.reduce((sum, item) => sum + fixedWidth(item), 0)
    case 'choice':
      return node.items.map(fixedWidth).reduce((one, other) => (one === other ? one : NaN))
    case 'repeat':
      return node.min === node.max || node.body.type === 'look' ? node.min * fixedWidth(node.body) : NaN
    case 'group':
    case 'atomic':
      return fixedWidth(node.body)
    case 'look':
    case 'keep':
    case 'reference':
      return 0
  }
}

/** Rewrites `\Q…\E` as escaped characters. */
function withQuotesResolved(source: string): string {
  return source.replace(/\\Q(.*?)(?:\\E|$)|\\./gs, (whole, quoted?: string) => {
    if (quoted === undefined) return whole === '\\E' ? '' : whole
    return quoted.replace(/[ -~]/g, (character) => `\\x${character.charCodeAt(0).toString(16)}`)
  })
}
