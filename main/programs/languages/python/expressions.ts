import { formattedParts, type FormattedPart } from './format-strings.ts'
import type { Clause, Expression, Given, Parameter } from './syntax.ts'
import { PythonSyntaxError, tokenize, unescaped, type Token } from './tokens.ts'

const binary: readonly (readonly string[])[] = [
  ['|'],
  ['^'],
  ['&'],
  ['<<', '>>'],
  ['+', '-'],
  ['*', '/', '//', '%', '@'],
]
const comparisons = new Set(['<', '>', '==', '>=', '<=', '!=', 'in', 'is', 'not'])
const reserved = new Set(
  'False None True and as assert async await break class continue def del elif else except finally for from global if import in is lambda nonlocal not or pass raise return try while with yield'.split(
    ' ',
  ),
)

/** A recursive descent parser for Python expressions, with one method per precedence level. */
export class ExpressionParser {
  protected readonly tokens: readonly Token[]
  protected at = 0
  /** Set when a `yield` is parsed. The caller resets it, and uses it to detect generator functions. */
  protected yielded = false

  constructor(source: string) {
    this.tokens = tokenize(source)
  }

  protected get next(): Token {
    return this.tokens[this.at]!
  }

  protected fail(message = 'invalid syntax'): never {
    throw new PythonSyntaxError(message, this.next.line)
  }

  protected is(text: string): boolean {
    const { type, text: found } = this.next
    return found === text && (type === 'operator' || type === 'name')
  }

  protected take(text: string): boolean {
    if (!this.is(text)) return false
    this.at++
    return true
  }

  protected expect(text: string): void {
    if (!this.take(text)) this.fail(text === ':' ? "expected ':'" : undefined)
  }

  protected name(): string {
    const { type, text } = this.next
    if (type !== 'name' || reserved.has(text)) this.fail()
    this.at++
    return text
  }

  /** Parses one expression, or a comma-separated list as a tuple. */
  expressions(): Expression {
    const { line } = this.next
    const first = this.starred()
    if (!this.is(',')) return first
    const items = [first]
    while (this.take(',') && this.begins()) items.push(this.starred())
    return { type: 'tuple', items, line }
  }

  /** Whether the next token can start an expression. */
  protected begins(): boolean {
    const { type, text } = this.next
    if (type === 'name')
      return !reserved.has(text) || ['None', 'True', 'False', 'not', 'lambda', 'yield', 'await'].includes(text)
    return (
      type === 'number' ||
      type === 'string' ||
      (type === 'operator' && ['(', '[', '{', '-', '+', '~', '*', '...'].includes(text))
    )
  }

  protected starred(): Expression {
    const { line } = this.next
    return this.take('*') ? { type: 'starred', value: this.binary(0), line } : this.expression()
  }

  expression(): Expression {
    const { line } = this.next
    if (this.take('lambda')) {
      const parameters = this.parameters(':')
      return { type: 'lambda', parameters, body: this.expression(), line }
    }
    if (this.take('yield')) {
      this.yielded = true
      const from = this.take('from')
      return { type: 'yield', from, value: this.begins() ? this.expressions() : undefined, line }
    }
    const value = this.either()
    if (this.take(':='))
      return value.type === 'name' ? { type: 'walrus', name: value.name, value: this.expression(), line } : this.fail()
    if (!this.take('if')) return value
    const test = this.either()
    this.expect('else')
    return { type: 'choice', test, then: value, otherwise: this.expression(), line }
  }

  protected either(): Expression {
    let left = this.both()
    while (this.is('or'))
      left = { type: 'logic', operator: 'or', line: this.tokens[this.at++]!.line, left, right: this.both() }
    return left
  }

  private both(): Expression {
    let left = this.negated()
    while (this.is('and'))
      left = { type: 'logic', operator: 'and', line: this.tokens[this.at++]!.line, left, right: this.negated() }
    return left
  }

  private negated(): Expression {
    const { line } = this.next
    return this.take('not') ? { type: 'unary', operator: 'not', value: this.negated(), line } : this.comparison()
  }

  private comparison(): Expression {
    const { line } = this.next
    const first = this.binary(0)
    const rest: { operator: string; value: Expression }[] = []
    while (comparisons.has(this.next.text) && this.next.type !== 'string') {
      let operator = this.tokens[this.at++]!.text
      if (operator === 'not') {
        this.expect('in')
        operator = 'not in'
      } else if (operator === 'is' && this.take('not')) operator = 'is not'
      rest.push({ operator, value: this.binary(0) })
    }
    return rest.length === 0 ? first : { type: 'compare', first, rest, line }
  }

  protected binary(level: number): Expression {
    const own = binary[level]
    if (!own) return this.signed()
    let left = this.binary(level + 1)
    while (this.next.type === 'operator' && own.includes(this.next.text)) {
      const { text: operator, line } = this.tokens[this.at++]!
      left = { type: 'binary', operator, left, right: this.binary(level + 1), line }
    }
    return left
  }

  private signed(): Expression {
    const { type, text, line } = this.next
    if (type === 'operator' && ['-', '+', '~'].includes(text)) {
      this.at++
      return { type: 'unary', operator: text, value: this.signed(), line }
    }
    if (this.take('await')) {
      this.yielded = true
      return { type: 'yield', from: true, value: this.primary(), line }
    }
    const base = this.primary()
    return this.take('**') ? { type: 'binary', operator: '**', left: base, right: this.signed(), line } : base
  }

  protected primary(): Expression {
    let value = this.atom()
    for (;;) {
      const { line } = this.next
      if (this.take('.')) value = { type: 'attribute', object: value, name: this.name(), line }
      else if (this.take('(')) value = { type: 'call', callee: value, given: this.given(), line }
      else if (this.take('[')) {
        const items = [this.subscript()]
        while (this.take(',')) if (!this.is(']')) items.push(this.subscript())
        this.expect(']')
        value = {
          type: 'index',
          object: value,
          index: items.length === 1 ? items[0]! : { type: 'tuple', items, line },
          line,
        }
      } else return value
    }
  }

  private subscript(): Expression {
    const { line } = this.next
    const part = (): Expression | undefined =>
      this.is(':') || this.is(']') || this.is(',') ? undefined : this.expression()
    const from = part()
    if (!this.take(':')) return from ?? this.fail()
    const to = part()
    return { type: 'slice', from, to, step: this.take(':') ? part() : undefined, line }
  }

  /** Parses call arguments up to the closing parenthesis. */
  protected given(): Given[] {
    const given: Given[] = []
    while (!this.take(')')) {
      const spread = this.take('**') ? '**' : this.take('*') ? '*' : ''
      if (
        spread === '' &&
        this.next.type === 'name' &&
        this.tokens[this.at + 1]!.text === '=' &&
        this.tokens[this.at + 1]!.type === 'operator'
      ) {
        const name = this.name()
        this.at++
        given.push({ name, spread, value: this.expression() })
      } else {
        const value = this.expression()
        given.push({
          name: undefined,
          spread,
          value: this.is('for') || this.is('async') ? this.comprehension('generator', value, undefined) : value,
        })
      }
      if (!this.is(')')) this.expect(',')
    }
    return given
  }

  protected parameters(end: string): Parameter[] {
    const parameters: Parameter[] = []
    let named = false
    while (!this.take(end)) {
      const spread = this.take('**') ? '**' : this.take('*') ? '*' : ''
      if (spread === '' && this.take('/')) {
        // `/` marks the preceding parameters as positional-only, which is not enforced.
      } else if (spread === '*' && this.is(',')) named = true
      else {
        const name = this.name()
        if (end === ')' && this.take(':')) this.expression()
        parameters.push({ name, spread, otherwise: this.take('=') ? this.expression() : undefined, named })
        if (spread === '*') named = true
      }
      if (!this.is(end)) this.expect(',')
    }
    return parameters
  }

  private atom(): Expression {
    const { type, text, line } = this.next
    if (type === 'string') return this.strings()
    if (type === 'number') {
      this.at++
      const digits = text.replaceAll('_', '')
      return {
        type: 'constant',
        value: /^0[xob]/i.test(digits) || /^\d+$/.test(digits) ? BigInt(digits) : Number(digits),
        line,
      }
    }
    if (this.take('None')) return { type: 'constant', value: null, line }
    if (this.take('True')) return { type: 'constant', value: true, line }
    if (this.take('False')) return { type: 'constant', value: false, line }
    if (this.take('...')) return { type: 'name', name: 'Ellipsis', line }
    if (type === 'name') return { type: 'name', name: this.name(), line }
    if (this.take('(')) {
      if (this.take(')')) return { type: 'tuple', items: [], line }
      const value = this.expressions()
      const made = this.is('for') ? this.comprehension('generator', value, undefined) : value
      this.expect(')')
      return made
    }
    if (this.take('[')) {
      if (this.take(']')) return { type: 'list', items: [], line }
      const first = this.starred()
      if (this.is('for')) {
        const made = this.comprehension('list', first, undefined)
        this.expect(']')
        return made
      }
      return { type: 'list', items: this.rest(first, ']'), line }
    }
    if (this.take('{')) return this.braces(line)
    return this.fail()
  }

  /** Parses the remaining comma-separated items, up to the closing bracket. */
  private rest(first: Expression, end: string): Expression[] {
    const items = [first]
    while (!this.take(end)) {
      this.expect(',')
      if (!this.is(end)) items.push(this.starred())
    }
    return items
  }

  private braces(line: number): Expression {
    if (this.take('}')) return { type: 'dict', pairs: [], line }
    const pair = (): { key: Expression | undefined; value: Expression } => {
      if (this.take('**')) return { key: undefined, value: this.binary(0) }
      const key = this.expression()
      this.expect(':')
      return { key, value: this.expression() }
    }
    const begin = this.at
    if (!this.is('**')) {
      const first = this.starred()
      if (!this.is(':')) {
        if (!this.is('for')) return { type: 'set', items: this.rest(first, '}'), line }
        const made = this.comprehension('set', first, undefined)
        this.expect('}')
        return made
      }
      this.at = begin
    }
    const pairs = [pair()]
    if (this.is('for')) {
      const made = this.comprehension('dict', pairs[0]!.value, pairs[0]!.key)
      this.expect('}')
      return made
    }
    while (!this.take('}')) {
      this.expect(',')
      if (!this.is('}')) pairs.push(pair())
    }
    return { type: 'dict', pairs, line }
  }

  private comprehension(
    makes: 'list' | 'set' | 'dict' | 'generator',
    value: Expression,
    key: Expression | undefined,
  ): Expression {
    const { line } = this.next
    const clauses: Clause[] = []
    while (this.take('for') || (this.take('async') && this.take('for'))) {
      const target = this.targets()
      this.expect('in')
      const source = this.either()
      const conditions: Expression[] = []
      while (this.take('if')) conditions.push(this.either())
      clauses.push({ target, source, conditions })
    }
    return { type: 'comprehension', makes, value, key, clauses, line }
  }

  /** Parses the target list of a `for`, up to `in`. */
  protected targets(): Expression {
    const { line } = this.next
    const items = [this.take('*') ? ({ type: 'starred', value: this.primary(), line } as Expression) : this.primary()]
    let several = false
    while (this.take(',')) {
      several = true
      if (!this.is('in') && !this.is('='))
        items.push(this.take('*') ? { type: 'starred', value: this.primary(), line } : this.primary())
    }
    return several ? { type: 'tuple', items, line } : items[0]!
  }

  /** Parses adjacent string literals as one string. */
  private strings(): Expression {
    const { line } = this.next
    const parts: FormattedPart[] = []
    let bytes = false
    while (this.next.type === 'string') {
      const { text, prefix = '', line: at } = this.tokens[this.at++]!
      if (prefix.includes('b')) bytes = true
      if (prefix.includes('f'))
        parts.push(
          ...formattedParts(text, prefix.includes('r'), at, (source) => new ExpressionParser(source).expressions()),
        )
      else parts.push(prefix.includes('r') ? text : unescaped(text))
    }
    if (parts.some((part) => typeof part !== 'string')) return { type: 'joined', parts, line }
    const whole = parts.join('')
    return { type: 'constant', value: bytes ? Uint8Array.from(whole, (letter) => letter.charCodeAt(0)) : whole, line }
  }
}
