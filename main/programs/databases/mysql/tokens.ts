import { MysqlError } from './mysql-error.ts'

/** A SQL token. For a quoted identifier or string, `text` is the value without the quotes. */
export interface Token {
  readonly kind: 'word' | 'name' | 'text' | 'number' | 'symbol' | 'variable' | 'parameter'
  readonly text: string
  /** The text in upper case for a `word` token; '' for other kinds. */
  readonly upper: string
  readonly start: number
  readonly end: number
}

const pattern =
  /([\s\0]+|--(?=\s|$)[^\n]*|#[^\n]*|\/\*(?!!)[^]*?\*\/|\/\*!\d*|\*\/)|('(?:[^'\\]|''|\\[^])*'|"(?:[^"\\]|""|\\[^])*")|(`(?:[^`]|``)*`)|(0x[\da-f]+\b|\d+(?:\.\d*)?(?:e[-+]?\d+)?|\.\d+(?:e[-+]?\d+)?)|(@@(?:\w+\.)?\w+|@(?:[\w.$]+|`[^`]*`|'[^']*'|"[^"]*"))|([a-z_$\u0080-\uffff][\w$\u0080-\uffff]*)|(\?)|(<=>|->>|->|:=|<<|>>|<>|!=|<=|>=|\|\||&&|[-+*/%(),;.=<>!&|^~:{}[\]])/giy

const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  b: '\b',
  0: '\0',
  Z: '\x1a',
  '%': '\\%',
  _: '\\_',
}

function unquoted(text: string): string {
  const quote = text[0]!
  return text
    .slice(1, -1)
    .replace(/\\([^])|(['"`])\2/g, (whole, char: string | undefined, doubled: string | undefined) =>
      char === undefined ? (doubled === quote ? quote : whole) : (escapes[char] ?? char),
    )
}

/** Tokenizes a statement. Comments are skipped, except for the content of MySQL's executable comments. */
export function tokensOf(source: string): Token[] {
  const tokens: Token[] = []
  for (let at = 0; at < source.length;) {
    pattern.lastIndex = at
    const match = pattern.exec(source)
    if (!match) throw syntaxError(source.slice(at))
    const [whole, space, text, name, number, variable, word, parameter] = match
    const add = (kind: Token['kind'], value: string, upper = ''): void =>
      void tokens.push({ kind, text: value, upper, start: at, end: at + whole.length })
    if (space === undefined) {
      // Adjacent string literals are concatenated.
      const before = tokens.at(-1)
      if (text !== undefined && before?.kind === 'text' && tokens.at(-2)?.upper !== 'AS')
        tokens[tokens.length - 1] = { ...before, text: before.text + unquoted(text), end: at + whole.length }
      else if (text !== undefined) add('text', unquoted(text))
      else if (name !== undefined) add('name', name.slice(1, -1).replace(/``/g, '`'))
      else if (number !== undefined) add('number', number)
      else if (variable !== undefined) add('variable', variable.replace(/[`'"]/g, ''))
      else if (word !== undefined) add('word', word, word.toUpperCase())
      else if (parameter !== undefined) add('parameter', parameter)
      else add('symbol', whole, whole)
    }
    at += whole.length
  }
  return tokens
}

export function syntaxError(near: string, line = 1): MysqlError {
  return new MysqlError(
    1064,
    '42000',
    `You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '${near.slice(0, 80)}' at line ${line}`,
  )
}

/** Splits SQL text into complete statements. `rest` is the unterminated remainder. */
export function statementsOf(source: string): { readonly statements: readonly string[]; readonly rest: string } {
  const statements: string[] = []
  let start = 0
  const pieces = /'(?:[^'\\]|\\[^])*'|"(?:[^"\\]|\\[^])*"|`[^`]*`|--(?=\s)[^\n]*|#[^\n]*|\/\*[^]*?\*\/|['"`]|\/\*|;/g
  for (const match of source.matchAll(pieces)) {
    const piece = match[0]
    if (/^(?:['"`]|\/\*)$/.test(piece)) break
    if (piece !== ';') continue
    statements.push(source.slice(start, match.index).trim())
    start = match.index + 1
  }
  return { statements: statements.filter((each) => each !== ''), rest: source.slice(start).trimStart() }
}

/** Formats a value as a SQLite literal. */
export function literal(value: string | number | null): string {
  return value === null
    ? 'NULL'
    : typeof value === 'number'
      ? String(value)
      : `'${value.replace(/'/g, "''").replace(/\0/g, '')}'`
}

export function quoted(name: string): string {
  return `"${name.replace(/"/g, '""')}"`
}

/** A cursor over a statement's tokens, used for parsing. */
export class TokenReader {
  readonly source: string
  readonly tokens: readonly Token[]
  at = 0

  constructor(source: string, tokens: readonly Token[]) {
    this.source = source
    this.tokens = tokens
  }

  get next(): Token | undefined {
    return this.tokens[this.at]
  }

  get isDone(): boolean {
    return this.at >= this.tokens.length
  }

  is(...words: readonly string[]): boolean {
    return words.every((word, index) => this.tokens[this.at + index]?.upper === word)
  }

  take(...words: readonly string[]): boolean {
    if (!this.is(...words)) return false
    this.at += words.length
    return true
  }

  expect(word: string): void {
    if (!this.take(word)) throw this.error()
  }

  error(): MysqlError {
    const { next } = this
    return syntaxError(
      next ? this.source.slice(next.start) : '',
      next ? this.source.slice(0, next.start).split('\n').length : 1,
    )
  }

  name(): string {
    const { next } = this
    if (next?.kind !== 'word' && next?.kind !== 'name' && next?.kind !== 'text') throw this.error()
    this.at++
    return next.text
  }

  /** Reads a table name, either `name` or `schema.name`. */
  place(): { readonly schema: string | undefined; readonly name: string } {
    const first = this.name()
    return this.take('.') ? { schema: first, name: this.name() } : { schema: undefined, name: first }
  }

  /** Reads a parenthesized group and returns the tokens inside it. */
  group(): readonly Token[] {
    if (!this.is('(')) throw this.error()
    const start = this.at + 1
    let depth = 0
    for (; this.at < this.tokens.length; this.at++) {
      const { kind, text } = this.tokens[this.at]!
      if (kind !== 'symbol') continue
      if (text === '(') depth++
      if (text === ')' && --depth === 0) return this.tokens.slice(start, this.at++)
    }
    throw this.error()
  }

  names(): string[] {
    return splitAt(this.group(), ',').map((part) => part[0]!.text)
  }
}

/** Splits tokens at each occurrence of `symbol` outside parentheses. */
export function splitAt(tokens: readonly Token[], symbol: string): (readonly Token[])[] {
  const parts: Token[][] = [[]]
  let depth = 0
  for (const token of tokens) {
    if (token.kind === 'symbol' && token.text === '(') depth++
    if (token.kind === 'symbol' && token.text === ')') depth--
    if (depth === 0 && token.kind === 'symbol' && token.text === symbol) parts.push([])
    else parts.at(-1)!.push(token)
  }
  return parts
}
