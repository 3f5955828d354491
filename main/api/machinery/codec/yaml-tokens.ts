import { YamlCursor } from './yaml-cursor.ts'
import { readBlock, readPlain, readQuoted } from './yaml-strings.ts'

/** `sequence`, `mapping` and `dedent` open and close block collections. `?` also stands before an implicit key. */
export type TokenType =
  | ('[' | ']' | '{' | '}' | ',' | '-' | '?' | ':' | '---' | '...' | '%YAML' | '%TAG' | '&' | '*' | '!')
  | ('sequence' | 'mapping' | 'dedent' | 'plain' | 'string' | 'end')

export interface Token {
  readonly type: TokenType
  readonly text: string
  readonly line: number
  readonly offset: number
  /** Only a scalar, anchor, alias or tag has it. A scalar's may lie past the white space that follows. */
  readonly end?: number
}

/** A token that becomes a mapping key if a colon follows on its line. */
interface KeyCandidate {
  /** The token's position among all tokens. */
  readonly index: number
  readonly line: number
  readonly column: number
  readonly offset: number
  /** At the indentation of its block, it can be nothing but a key. */
  readonly required: boolean
}

const keyLengthMax = 1024
const uri = /[\w\-;/?:@&=+$,.!~*'()[\]%]+/y
const blanks = /[ \t]+/y

/** Splits YAML into tokens on demand. It reads ahead as far as go-yaml does, so that both meet the same error first. */
export class YamlTokens {
  readonly #cursor: YamlCursor
  readonly #queue: Token[] = []
  #consumed = 0
  /** The columns of the open block collections. */
  readonly #indents = [-1]
  /** One entry for the block context, and one for each open flow collection. */
  readonly #candidates: (KeyCandidate | undefined)[] = [undefined]
  /** The level of the candidate that a queued token started, so that no token has to search all levels. */
  readonly #levels = new Map<number, number>()
  #keyAllowed = true

  constructor(text: string) {
    this.#cursor = new YamlCursor(text)
  }

  peek(): Token {
    while (this.#queue.length === 0 || this.#mayBecomeKey()) this.#scan()
    return this.#queue[0]!
  }

  next(): Token {
    this.peek()
    this.#levels.delete(this.#consumed++)
    return this.#queue.shift()!
  }

  /** Consumes the next token if it has this type. */
  accept(type: TokenType): Token | undefined {
    return this.peek().type === type ? this.next() : undefined
  }

  get #inFlow(): boolean {
    return this.#candidates.length > 1
  }

  get #indent(): number {
    return this.#indents.at(-1)!
  }

  #mayBecomeKey(): boolean {
    const level = this.#levels.get(this.#consumed)
    if (level === undefined || this.#candidates[level]?.index !== this.#consumed) return false
    return this.#liveCandidate(level) !== undefined
  }

  #liveCandidate(level: number): KeyCandidate | undefined {
    const candidate = this.#candidates[level]
    if (candidate && (candidate.line < this.#cursor.line || candidate.offset + keyLengthMax < this.#cursor.at))
      this.#dropCandidate(level)
    return this.#candidates[level]
  }

  #dropCandidate(level = this.#candidates.length - 1): void {
    const candidate = this.#candidates[level]
    if (candidate?.required) this.#cursor.fail("could not find expected ':'", candidate.offset)
    this.#candidates[level] = undefined
  }

  /** Call at the first token of a node. */
  #startNode(): void {
    if (!this.#keyAllowed) return
    this.#dropCandidate()
    const { line, column, at: offset } = this.#cursor
    const required = !this.#inFlow && column === this.#indent
    const index = this.#consumed + this.#queue.length
    this.#candidates[this.#candidates.length - 1] = { index, line, column, offset, required }
    this.#levels.set(index, this.#candidates.length - 1)
    this.#keyAllowed = false
  }

  #add(type: TokenType, length = 0): void {
    this.#queue.push({ type, text: '', line: this.#cursor.line, offset: this.#cursor.at })
    this.#cursor.at += length
  }

  #closeBlocks(column: number): void {
    for (; !this.#inFlow && this.#indent > column; this.#indents.pop()) this.#add('dedent')
  }

  #opensBlock(column: number): boolean {
    return !this.#inFlow && this.#indent < column && this.#indents.push(column) > 0
  }

  #skipSeparation(): void {
    const cursor = this.#cursor
    for (;;) {
      const skipsTabs = this.#inFlow || !this.#keyAllowed
      while (cursor.peek() === ' ' || (skipsTabs && cursor.peek() === '\t')) cursor.at++
      if (cursor.peek() === '#') cursor.take(/.+/y)
      if (!cursor.takeBreak()) return
      if (!this.#inFlow) this.#keyAllowed = true
    }
  }

  #scan(): void {
    const cursor = this.#cursor
    this.#skipSeparation()
    this.#closeBlocks(cursor.column)
    const char = cursor.peek()
    if (char === '' || (char === '%' && cursor.column === 0) || cursor.atDocumentMarker()) return this.#boundary(char)
    if (char === '[' || char === '{') {
      this.#startNode()
      this.#candidates.push(undefined)
      this.#keyAllowed = true
      return this.#add(char, 1)
    }
    if (char === ']' || char === '}' || char === ',') {
      this.#dropCandidate()
      if (char !== ',' && this.#inFlow) this.#candidates.pop()
      this.#keyAllowed = char === ','
      return this.#add(char, 1)
    }
    if (char === '-' && cursor.separatedAt(1)) return this.#indicator(char, 'block sequence entries')
    if (char === '?' && (this.#inFlow || cursor.separatedAt(1))) return this.#indicator(char, 'mapping keys')
    if (char === ':' && (this.#inFlow || cursor.separatedAt(1))) return this.#colon()
    const { line, at: offset } = cursor
    const [type, text] = this.#content(char)
    this.#queue.push({ type, text, line, offset, end: cursor.at })
  }

  #indicator(type: '-' | '?' | ':', what: string): void {
    if (!this.#inFlow && !this.#keyAllowed) this.#cursor.fail(`${what} are not allowed in this context`)
    if (this.#opensBlock(this.#cursor.column)) this.#add(type === '-' ? 'sequence' : 'mapping')
    this.#dropCandidate()
    this.#keyAllowed = type === '-' || !this.#inFlow
    this.#add(type, 1)
  }

  #colon(): void {
    const level = this.#candidates.length - 1
    const key = this.#liveCandidate(level)
    if (!key) return this.#indicator(':', 'mapping values')
    const { index, line, column, offset } = key
    this.#queue.splice(index - this.#consumed, 0, { type: '?', text: '', line, offset })
    if (this.#opensBlock(column))
      this.#queue.splice(index - this.#consumed, 0, { type: 'mapping', text: '', line, offset })
    this.#candidates[level] = undefined
    this.#keyAllowed = false
    this.#add(':', 1)
  }

  /** The end of the text, a document marker or a directive. */
  #boundary(char: string): void {
    if (char === '') this.#cursor.finishText()
    this.#closeBlocks(-1)
    this.#dropCandidate()
    this.#keyAllowed = false
    if (char === '') this.#add('end')
    else if (char === '%') this.#directive()
    else this.#add(char === '-' ? '---' : '...', 3)
  }

  #directive(): void {
    const cursor = this.#cursor
    const { line, at: offset } = cursor
    const type = cursor.take(/%[\w-]*/y)
    if (type === '%') cursor.fail('could not find expected directive name')
    if (!cursor.separatedAt(0)) cursor.fail('found unexpected non-alphabetical character')
    if (type !== '%YAML' && type !== '%TAG') return cursor.fail('found unknown directive name')
    const expect = (pattern: RegExp, what: string): string =>
      cursor.take(pattern) || cursor.fail(`did not find expected ${what}`)
    cursor.take(blanks)
    const parts =
      type === '%YAML'
        ? [expect(/\d+/y, 'version number'), expect(/\./y, "digit or '.' character"), expect(/\d+/y, 'version number')]
        : [expect(/![\w-]*!|!(?![\w-])/y, "'!'"), expect(blanks, 'whitespace') && ' ', this.#uri()]
    if (type === '%TAG' && !cursor.separatedAt(0)) cursor.fail('did not find expected whitespace or line break')
    cursor.finishLine()
    this.#queue.push({ type, text: parts.join(''), line, offset })
  }

  /** Reads a scalar, anchor, alias or tag. */
  #content(char: string): [TokenType, string] {
    const cursor = this.#cursor
    if ((char === '|' || char === '>') && !this.#inFlow) {
      this.#dropCandidate()
      this.#keyAllowed = true
      return ['string', readBlock(cursor, this.#indent)]
    }
    if ('\t|>%@`'.includes(char)) cursor.fail('found character that cannot start any token')
    this.#startNode()
    if (char === '"' || char === "'") return ['string', readQuoted(cursor)]
    if (char === '!') return [char, this.#tag()]
    if (char === '&' || char === '*') {
      const name = cursor.take(/.[\w-]+/y).slice(1)
      if (name === '' || !(cursor.separatedAt(0) || '?:,]}%@`'.includes(cursor.peek())))
        cursor.fail('did not find expected alphabetic or numeric character')
      return [char, name]
    }
    const { text, endsLine } = readPlain(cursor, this.#indent, this.#inFlow)
    this.#keyAllowed = endsLine
    return ['plain', text]
  }

  #uri(): string {
    const text = this.#cursor.take(uri) || this.#cursor.fail('did not find expected tag URI')
    return /%(?![\da-f]{2})/i.test(text) ? this.#cursor.fail('did not find URI escaped octet') : text
  }

  #tag(): string {
    const cursor = this.#cursor
    const start = cursor.at
    const opening = cursor.take(/!<|![\w-]*!/y)
    this.#uri()
    if (opening === '!<' && !cursor.take(/>/y)) cursor.fail("did not find the expected '>'")
    if (!cursor.separatedAt(0)) cursor.fail('did not find expected whitespace or line break')
    return cursor.text.slice(start, cursor.at)
  }
}
