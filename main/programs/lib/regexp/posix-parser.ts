import type { PatternNode } from '../../../api/machinery/regexp/syntax.ts'
import type { Dialect } from './dialects.ts'
import { awkEscapeAt } from './escapes.ts'
import {
  assertion,
  characterSource,
  choice,
  controlEscapes,
  nestingMax,
  PatternError,
  rawBytes,
  sequence,
  UntranslatablePattern,
} from './nodes.ts'
import { parseBracket } from './posix-bracket.ts'

export interface PosixOptions {
  readonly ignoreCase?: boolean
  /** Anchors also match at newlines, and neither a dot nor a negated set matches one. */
  readonly multiline?: boolean
  /** Whether the text is in a UTF-8 locale. Otherwise each of its characters is a byte. */
  readonly utf8?: boolean
  /** Receives GNU grep's warnings. */
  readonly warn?: (message: string) => void
  /** Called for a `{` that starts a branch: grep selects lines as if it were text, but skips it in the match. */
  readonly onLeadingBrace?: () => void
  /** With this, a stray escape such as `\d` matches its letter when case is ignored. In glibc it matches nothing. */
  readonly onEscapedLetter?: (letter: string) => void
  /** Called for each interval, such as `{2,3}`. */
  readonly onInterval?: () => void
}

export const bareClassMessage = 'character class syntax is [[:space:]], not [:space:]'
const repeatMax = 32_767
const repetitions: Readonly<Record<string, readonly [number, number]>> = {
  '*': [0, Infinity],
  '+': [1, Infinity],
  '?': [0, 1],
}
const muslEscapes: Readonly<Record<string, string>> = { ...controlEscapes, e: '\x1b', v: 'v' }

/** Parses basic and extended regular expressions by the rules of glibc's `regcomp`, with its messages. */
export class PosixParser {
  readonly #dialect: Dialect
  readonly #options: PosixOptions
  readonly #classes: Readonly<Record<string, string>>
  #source = ''
  #at = 0
  #depth = 0
  /** The groups of earlier patterns, which this one's back-references do not count. */
  #groupOffset = 0
  /** The groups that a back-reference may name here. */
  #closed = new Set<number>()
  #hasBareClass = false
  groups = 0
  hasReferences = false

  constructor(dialect: Dialect, options: PosixOptions, classes: Readonly<Record<string, string>>) {
    this.#dialect = dialect
    this.#options = options
    this.#classes = classes
  }

  /** Throws PatternError or UntranslatablePattern. */
  parse(source: string): PatternNode {
    this.#source = source
    this.#at = 0
    this.#groupOffset = this.groups
    const root = this.#alternatives()
    if (this.#hasBareClass && this.#dialect.refusesBareClass) throw new PatternError(bareClassMessage)
    return root
  }

  get #isMawk(): boolean {
    return this.#dialect.library === 'mawk'
  }

  /** The operator at the cursor without its backslash, or the empty string. */
  #operator(): string {
    const character = this.#source[this.#at]
    if (character === undefined) return ''
    if (character !== '\\') return character === '*' || this.#dialect.bare.includes(character) ? character : ''
    const next = this.#source[this.#at + 1]
    return next !== undefined && this.#dialect.escaped.includes(next) ? next : ''
  }

  #take(operator: string): boolean {
    if (this.#operator() !== operator) return false
    this.#at += this.#source[this.#at] === '\\' ? 2 : 1
    return true
  }

  #alternatives(): PatternNode {
    const before = this.#closed
    const after = new Set<number>()
    const branches: PatternNode[] = []
    do {
      this.#closed = new Set(before)
      branches.push(this.#branch())
      for (const group of this.#closed) after.add(group)
    } while (this.#take('|'))
    this.#closed = after
    return choice(branches)
  }

  #atBranchEnd(): boolean {
    const operator = this.#operator()
    return this.#at >= this.#source.length || operator === '|' || (operator === ')' && this.#depth > 0)
  }

  #branch(): PatternNode {
    const items: PatternNode[] = []
    const start = this.#at
    while (!this.#atBranchEnd()) {
      const anchor = this.#anchor(this.#at === start)
      if (anchor === undefined) items.push(this.#repeated(this.#atom(items)))
      else if (!this.#isMawk) items.push(assertion(anchor))
      else if (anchor === '^' && /[*+]/.test(this.#operator())) throw new PatternError('syntax error ^* or ^+')
      else items.push(this.#repeated(assertion(anchor)))
    }
    if (this.#isMawk && items.length === 0 && this.#source !== '')
      throw new PatternError(this.#depth > 0 && this.#at >= this.#source.length ? "missing ')'" : 'missing operand')
    return sequence(items)
  }

  #anchor(isFirst: boolean): string | undefined {
    const { extended } = this.#dialect
    const { multiline } = this.#options
    const character = this.#source[this.#at++]
    if (character === '^' && (extended || isFirst)) return multiline ? '(?<![^\\n])' : '^'
    if (character === '$' && (extended || this.#atBranchEnd())) return multiline ? '(?![^\\n])' : '$'
    if (character === '\\' && !this.#isMawk) {
      const anchor = escapedAnchor(this.#source[this.#at++], `[${this.#classes.alnum}_]`)
      if (anchor !== undefined) return anchor
      this.#at--
    }
    this.#at--
    return undefined
  }

  #atom(before: readonly PatternNode[]): PatternNode {
    if (this.#take('(')) return this.#group()
    const operator = this.#operator()
    if (operator === ')' && !this.#dialect.literalParenthesis) throw new PatternError('Unmatched ) or \\)')
    if (/[*+?{]/.test(operator)) return this.#misplacedRepetition(operator, before)
    const character = this.#character()
    if (character === '.') return this.#set('', true)
    if (character === '\\') return this.#escape()
    if (character !== '[') return this.#literal(character)
    const { negated, members, end } = parseBracket(this.#source, this.#at, this.#dialect, this.#classes)
    this.#hasBareClass ||= /^\^?:[^[-]*[^:[-][^[-]*:\]$/.test(this.#source.slice(this.#at, end))
    this.#at = end
    return this.#set(members, negated)
  }

  #character(): string {
    const character = String.fromCodePoint(this.#source.codePointAt(this.#at)!)
    this.#at += character.length
    return character
  }

  #literal(character: string): PatternNode {
    return { type: 'atom', source: characterSource(character), ignoreCase: this.#options.ignoreCase }
  }

  #set(members: string, negated: boolean): PatternNode {
    const { multiline, utf8, ignoreCase } = this.#options
    const source = negated ? `[^${members}${multiline ? '\\n' : ''}${utf8 ? rawBytes : ''}]` : `[${members}]`
    return { type: 'atom', source, ignoreCase }
  }

  #group(): PatternNode {
    const index = ++this.groups
    if (++this.#depth > nestingMax) throw new UntranslatablePattern(`nesting deeper than ${nestingMax} groups`)
    const body = this.#alternatives()
    if (!this.#take(')')) throw new PatternError(this.#isMawk ? "missing ')'" : 'Unmatched ( or \\(')
    this.#depth--
    this.#closed.add(index)
    return { type: 'group', index, body }
  }

  #escape(): PatternNode {
    if (this.#at >= this.#source.length) {
      if (this.#isMawk) return this.#literal('\\')
      throw new PatternError('Trailing backslash')
    }
    const { library } = this.#dialect
    const isHex = this.#source[this.#at] === 'x'
    const coded =
      library === 'mawk' || (library === 'musl' && isHex) ? awkEscapeAt(this.#source, this.#at - 1) : undefined
    if (coded) {
      this.#at += coded[1] - 1
      return this.#literal(coded[0])
    }
    const letter = this.#character()
    if (library === 'mawk') return this.#literal(letter)
    if (/[1-9]/.test(letter)) {
      const group = this.#groupOffset + Number(letter)
      if (!this.#closed.has(group)) throw new PatternError('Invalid back reference')
      this.hasReferences = true
      return { type: 'reference', group: String(group), ignoreCase: this.#options.ignoreCase }
    }
    if (/[wW]/.test(letter)) return this.#set(`${this.#classes.alnum}_`, letter === 'W')
    if (/[sS]/.test(letter)) return this.#set(this.#classes.space!, letter === 'S')
    if (library === 'musl' && /[dD]/.test(letter)) return this.#set('0-9', letter === 'D')
    if (library === 'glibc' && this.#options.ignoreCase && /[a-z]/.test(letter)) {
      // glibc compares the text in upper case with the escaped letter as it is. GNU grep's other engine does not.
      if (!this.#options.onEscapedLetter) return this.#set('', false)
      this.#options.onEscapedLetter(letter)
    }
    return this.#literal(library === 'musl' ? (muslEscapes[letter] ?? letter) : letter)
  }

  /** A repetition operator at the start of a branch, or after an anchor. */
  #misplacedRepetition(operator: string, before: readonly PatternNode[]): PatternNode {
    const { extended, lenient } = this.#dialect
    const start = this.#at
    const isInterval = operator === '{' && /^\\?\{[\d,]+\\?\}/.test(this.#source.slice(start))
    this.#take(operator)
    if (operator === '{' && (this.#isMawk || (!isInterval && extended && lenient))) {
      this.#options.onLeadingBrace?.()
      return this.#literal(operator)
    }
    if (this.#isMawk) throw new PatternError('missing operand')
    if (!lenient && (extended || operator === '{')) throw new PatternError('Invalid preceding regular expression')
    // grep selects lines with one engine and finds the matched text with another, and they disagree about these.
    const followsAnchor = before.length > (extended ? 0 : 1) || (before.length > 0 && this.#source[start - 1] !== '^')
    if (lenient && (followsAnchor || (extended && (isInterval || this.#operator() === ')'))))
      throw new UntranslatablePattern(`${operator} with nothing to repeat`)
    if (!extended) return this.#literal(operator)
    this.#options.warn?.(`${operator} at start of expression`)
    return /[*+?{]/.test(this.#operator()) ? this.#misplacedRepetition(this.#operator(), before) : sequence([])
  }

  #repeated(atom: PatternNode): PatternNode {
    const { extended, lenient } = this.#dialect
    let node = atom
    for (let count = 0; ; count++) {
      const operator = this.#operator()
      if (count > 0 && !extended && !lenient && (operator === '*' || operator === '{'))
        throw new PatternError('Invalid preceding regular expression')
      const bounds = operator === '{' ? this.#interval() : repetitions[operator]
      if (!bounds) return this.#operator() === '{' ? sequence([node, this.#literalBrace()]) : node
      if (count > nestingMax) throw new UntranslatablePattern(`a run of more than ${nestingMax} repetitions`)
      if (operator !== '{') this.#take(operator)
      const [min, max] = bounds
      // A group that can be empty takes part in the match, so a back-reference to it succeeds.
      node = { type: 'repeat', min: min === 0 && max > 0 && isOptional(node) ? 1 : min, max, lazy: false, body: node }
    }
  }

  #literalBrace(): PatternNode {
    this.#take('{')
    return this.#repeated(this.#literal('{'))
  }

  /** Reads `{m,n}`. Returns undefined, with the cursor unmoved, where a malformed one is ordinary text. */
  #interval(): readonly [number, number] | undefined {
    const start = this.#at
    this.#take('{')
    const bound = (): string | undefined => {
      const from = this.#at
      while (this.#at < this.#source.length && this.#source[this.#at] !== ',' && this.#operator() !== '}')
        this.#at += this.#source[this.#at] === '\\' ? 2 : 1
      const text = this.#source.slice(from, this.#at)
      return this.#at < this.#source.length && /^\d*$/.test(text) ? text : undefined
    }
    const low = bound()
    const hasComma = low !== undefined && this.#source[this.#at] === ','
    if (hasComma) this.#at++
    const high = hasComma ? bound() : low
    const isEmpty = low === '' && !hasComma
    const [min, max] = [Number(low), high === '' ? Infinity : Number(high)]
    const isValid = high !== undefined && !isEmpty && min <= max && this.#take('}')
    if (this.#isMawk ? !isValid : high === undefined && this.#dialect.extended && this.#dialect.lenient) {
      this.#at = start
      return undefined
    }
    if (high === undefined && this.#at >= this.#source.length) throw new PatternError('Unmatched \\{')
    if (!isValid) throw new PatternError('Invalid content of \\{\\}')
    if ((max === Infinity ? min : max) > repeatMax) throw new PatternError('Regular expression too big')
    this.#options.onInterval?.()
    return [min, max]
  }
}

function escapedAnchor(letter: string | undefined, word: string): string | undefined {
  const [start, end] = [`(?<!${word})(?=${word})`, `(?<=${word})(?!${word})`]
  const anchors: Readonly<Record<string, string>> = {
    '<': start,
    '>': end,
    b: `(?:${start}|${end})`,
    B: `(?!${start}|${end})`,
    '`': '^',
    "'": '$',
  }
  return anchors[letter ?? '']
}

/** Whether the node matches the empty string wherever it stands. */
function isOptional(node: PatternNode): boolean {
  if (node.type === 'sequence') return node.items.every(isOptional)
  if (node.type === 'choice') return node.items.some(isOptional)
  if (node.type === 'repeat' && node.min === 0) return true
  return 'body' in node && isOptional(node.body)
}
