import { plainTag, YqError, yqLimit } from './node.ts'

export type Expression =
  | { readonly type: 'self' }
  | { readonly type: 'descend'; readonly withKeys: boolean }
  | { readonly type: 'literal'; readonly tag: string; readonly value: string }
  | { readonly type: 'template'; readonly parts: readonly (string | Expression)[] }
  | { readonly type: 'variable'; readonly name: string }
  | { readonly type: 'field'; readonly of: Expression; readonly name: string; readonly optional: boolean }
  | { readonly type: 'index'; readonly of: Expression; readonly index?: Expression; readonly optional: boolean }
  | { readonly type: 'slice'; readonly of: Expression; readonly from?: Expression; readonly to?: Expression }
  | { readonly type: 'array'; readonly body?: Expression }
  | { readonly type: 'object'; readonly entries: readonly (readonly [Expression, Expression])[] }
  | { readonly type: 'call'; readonly name: string; readonly args: readonly Expression[] }
  | Binary

export interface Binary {
  readonly type: 'binary'
  readonly operator: string
  /** The letters after a merge's `*`, or the attribute that an assignment sets. */
  readonly modifier: string
  readonly left: Expression
  readonly right: Expression
}

/**
 * yq's operator precedences. Unlike in jq, `|` binds tighter than `,` and `and`, and operators of equal precedence are
 * right-associative.
 */
const precedences = new Map(
  Object.entries({
    10: ',',
    20: 'or and',
    30: '|',
    35: 'ireduce',
    40: '= |= += -= == != < <= > >= as ref',
    42: '* *= / % + - //',
  }).flatMap(([level, operators]) => operators.split(' ').map((operator) => [operator, Number(level)] as const)),
)
const objectValue = 15
const depthMax = 500
const self: Expression = { type: 'self' }

/** `line_comment`, `lineComment` and `linecomment` are one operator. */
export const canonical = (name: string): string => name.replaceAll('_', '').toLowerCase()

/** The real yq's operators that are not simulated, by canonical name. */
const otherOperators =
  /^(@(base64d?|csvd?|jsond?|propsd?|sh|tsvd?|urid?|xmld?|yamld?)|(from|to)(csv|json|props|tsv|unix|xml|yaml)|alias|anchor|arraytomap|column|delpaths|envsubst|error|eval|explode|filter|first|formatdatetime|iskey|kind|line|load(base64|props|str|xml)?|omit|parents?|pick|pivot|root|setpath|shuffle|splitdoc|strload|system|tz|withdtf|xmlload)$/

/** `arities` gives the argument counts of each supported operator, by canonical name. */
export function parseExpression(source: string, arities: (name: string) => readonly number[] | undefined): Expression {
  return new ExpressionParser(source, arities).whole()
}

class ExpressionParser {
  readonly #source: string
  readonly #arities: (name: string) => readonly number[] | undefined
  #at = 0
  #depth = 0

  constructor(source: string, arities: (name: string) => readonly number[] | undefined) {
    this.#source = source
    this.#arities = arities
  }

  whole(): Expression {
    if (this.#take(/$/y)) return self
    const expression = this.#binary(0)
    if (!this.#take(/$/y)) throw this.#unexpected()
    return expression
  }

  #adjacent(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.#at
    const match = pattern.exec(this.#source)
    if (match) this.#at = pattern.lastIndex
    return match
  }

  #take(pattern: RegExp): RegExpExecArray | null {
    this.#adjacent(/(?:\s+|#.*)*/y)
    return this.#adjacent(pattern)
  }

  #unexpected(): YqError {
    const rest = this.#source.slice(this.#at, this.#at + 20)
    return new YqError(
      rest
        ? `1:${this.#at + 1}: invalid input text ${JSON.stringify(rest)}`
        : 'bad expression, unexpected end of input',
    )
  }

  #close(bracket: string): void {
    if (this.#take(new RegExp(`\\${bracket}`, 'y'))) return
    throw this.#take(/$/y) ? new YqError(`bad expression, could not find matching \`${bracket}\``) : this.#unexpected()
  }

  #binary(least: number): Expression {
    if (++this.#depth > depthMax) throw new YqError(`expressions are limited to ${depthMax} levels`)
    let left = this.#postfix()
    for (;;) {
      const start = this.#at
      const match =
        this.#take(/(style|tag|type|anchor|alias|comments|(?:line|head|foot)_?[cC]omment)\s*(\|?=)(?!=)/y) ??
        this.#take(/()(\*=?)([+?dn]*)(?![a-z])/y) ??
        this.#take(/()(\/\/|[|+\-=!<>]=|[,|=<>*/%+-]|(?:or|and|as|ref|ireduce)\b)/y)
      const operator = match?.[2] ?? ''
      const level = precedences.get(operator) ?? -1
      if (!match || level < least) {
        this.#at = start
        this.#depth--
        return left
      }
      const right = operator === 'ireduce' ? this.#call('ireduce', [2]) : this.#binary(level)
      left = { type: 'binary', operator, modifier: match[3] ?? canonical(match[1]!), left, right }
    }
  }

  #postfix(): Expression {
    let of = this.#primary()
    for (;;) {
      const field = this.#adjacent(/\.(?:"([^"]*)"|([^\s;{}:[\],|.()=!"]+))/y)
      if (field) {
        const optional = field[2]?.endsWith('?') ?? this.#adjacent(/\?/y) !== null
        of = { type: 'field', of, name: field[1] ?? field[2]!.replace(/\?$/, ''), optional }
      } else if (this.#take(/\.?\[/y)) of = this.#subscript(of)
      else if (!this.#take(/(?=\.["\w])/y)) return of
    }
  }

  #subscript(of: Expression): Expression {
    const bound = (): Expression | undefined => (this.#take(/(?=[:\]])/y) ? undefined : this.#binary(0))
    const index = bound()
    const slice: Expression | null = this.#take(/:/y) && { type: 'slice', of, from: index, to: bound() }
    this.#close(']')
    const optional = this.#adjacent(/\?/y) !== null
    return slice ?? { type: 'index', of, index, optional }
  }

  #primary(): Expression {
    const dots = this.#take(/\.\.\.?/y)
    if (dots) return { type: 'descend', withKeys: dots[0].length === 3 }
    if (this.#take(/(?=\.[^\s;{}:\],|.()=!])|\./y)) return self
    const constant = this.#take(/0[xX][\da-fA-F]+|-?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?|(?:true|false|null)\b|~/iy)?.[0]
    if (constant) return { type: 'literal', tag: plainTag(constant.toLowerCase()), value: constant }
    if (this.#take(/"/y)) return this.#string()
    const variable = this.#take(/\$([\w-]+)/y)
    if (variable) return { type: 'variable', name: variable[1]! }
    const bracket = this.#take(/[([{]/y)?.[0]
    if (bracket === '{') return this.#object()
    if (bracket) {
      const body = bracket === '[' && this.#take(/(?=\])/y) ? undefined : this.#binary(0)
      this.#close(bracket === '[' ? ']' : ')')
      return bracket === '(' && body ? body : { type: 'array', body }
    }
    const env = this.#take(/(env|strenv)\(([^)]+)\)/y)
    if (env) return { type: 'call', name: env[1]!, args: [{ type: 'literal', tag: '!!str', value: env[2]! }] }
    const name = this.#take(/@?[a-zA-Z_]\w*/y)?.[0]
    if (!name) throw this.#unexpected()
    const arities = this.#arities(canonical(name))
    if (!arities && otherOperators.test(canonical(name))) throw yqLimit(`with the operator ${name}`, 'see yq --help')
    if (!arities) throw new YqError(`lexer: invalid input text "${name}". Strings need double quotes`)
    return this.#call(name, arities)
  }

  #call(name: string, arities: readonly number[]): Expression {
    const args: Expression[] = []
    if (this.#take(/\(/y)) {
      do args.push(this.#binary(0))
      while (this.#take(/;/y))
      this.#close(')')
    }
    // Accept a comma as the argument separator: `sub("a", "b")` means `sub("a"; "b")`.
    const [only] = args
    if (args.length === 1 && !arities.includes(1) && only?.type === 'binary' && only.operator === ',')
      args.splice(0, 1, only.left, only.right)
    if (!arities.includes(args.length))
      throw new YqError(`'${name}' expects ${arities.join(' or ')} args but received ${args.length}`)
    return { type: 'call', name: canonical(name), args }
  }

  #object(): Expression {
    const entries: (readonly [Expression, Expression])[] = []
    if (this.#take(/\}/y)) return { type: 'object', entries }
    do {
      const key = this.#binary(objectValue)
      if (!this.#take(/:/y)) throw this.#unexpected()
      entries.push([key, this.#binary(objectValue)])
    } while (this.#take(/,/y))
    this.#close('}')
    return { type: 'object', entries }
  }

  #string(): Expression {
    const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '"': '"', '\\': '\\' }
    const parts: (string | Expression)[] = []
    for (;;) {
      const plain = this.#adjacent(/(?:[^"\\]|\\[^(])*/y)![0]
      parts.push(plain.replace(/\\([^])/g, (whole, letter: string) => escapes[letter] ?? whole))
      if (!this.#adjacent(/\\\(/y)) break
      parts.push(this.#binary(0))
      this.#close(')')
    }
    this.#close('"')
    return parts.length === 1
      ? { type: 'literal', tag: '!!str', value: parts[0] as string }
      : { type: 'template', parts }
  }
}
