import { DecodeError } from './json.ts'

/** Malformed YAML, with go-yaml's message. */
export class YamlSyntaxError extends DecodeError {
  /** The message without its prefix and line. */
  readonly problem: string
  /** Where the problem was found, in the text with LF line breaks. */
  readonly offset: number

  /** go-yaml leaves out a line of 0. */
  constructor(problem: string, line: number, offset: number) {
    super(`error converting YAML to JSON: yaml: ${line === 0 ? '' : `line ${line}: `}${problem}`)
    this.problem = problem
    this.offset = offset
  }
}

export const isBreak = (char: string): boolean => char === '\n' || char === '\u2028' || char === '\u2029'

/** A position in YAML text whose line breaks are LF. Lines and columns count from 0. */
export class YamlCursor {
  readonly text: string
  at = 0
  line = 0
  #lineStart = 0

  constructor(text: string) {
    this.text = text
  }

  get column(): number {
    return this.at - this.#lineStart
  }

  /** Empty at the end of the text. */
  peek(ahead = 0): string {
    return this.text.charAt(this.at + ahead)
  }

  /** Whether white space or the end of the text is at that distance. */
  separatedAt(ahead: number): boolean {
    const char = this.peek(ahead)
    return char === ' ' || char === '' || char === '\t' || isBreak(char)
  }

  atDocumentMarker(): boolean {
    const { text, at } = this
    return this.column === 0 && (text.startsWith('---', at) || text.startsWith('...', at)) && this.separatedAt(3)
  }

  /** Consumes the match of a sticky pattern that spans no line break. Returns '' if there is none. */
  take(pattern: RegExp): string {
    pattern.lastIndex = this.at
    return pattern.test(this.text) ? this.text.slice(this.at, (this.at = pattern.lastIndex)) : ''
  }

  /** Consumes a line break. Returns '' if there is none. */
  takeBreak(): string {
    const char = this.peek()
    if (!isBreak(char)) return ''
    this.line++
    this.#lineStart = ++this.at
    return char
  }

  /** Consumes the rest of a line that may hold only a comment. */
  finishLine(): void {
    this.take(/[ \t]*(?:#.*)?/y)
    if (!this.takeBreak() && this.peek() !== '') this.fail('did not find expected comment or line break')
  }

  /** go-yaml ends an unfinished last line before it reports the end of the text. */
  finishText(): void {
    if (this.column > 0) this.line++
    this.#lineStart = this.at
  }

  fail(problem: string, offset: number = this.at): never {
    throw new YamlSyntaxError(problem, this.line === 0 ? 0 : this.line + 1, offset)
  }
}
