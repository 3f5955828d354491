import type { Token } from './tokenize.ts'

/** The parser's cursor over the tokens of a program. */
export class TokenStream {
  readonly #tokens: readonly Token[]
  position = 0
  /** Set inside the arguments of `print`, where `>` is a redirection instead of a comparison. */
  inPrint = false

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens
  }

  /** The token `offset` places after the cursor, or undefined past the end. */
  peek(offset = 0): Token | undefined {
    return this.#tokens[this.position + offset]
  }

  next(): Token | undefined {
    return this.#tokens[this.position++]
  }

  /** Whether the current token is this operator or name. A string literal with the same text does not match. */
  is(text: string): boolean {
    const token = this.peek()
    return token?.text === text && (token.kind === 'operator' || token.kind === 'name' || token.kind === 'newline')
  }

  /** Consumes the current token if it is `text`. */
  take(text: string): boolean {
    if (!this.is(text)) return false
    this.position++
    return true
  }

  expect(text: string): void {
    const token = this.peek()
    if (!this.take(text)) throw new SyntaxError(`Unexpected token${token ? `: ${token.text}` : ''}`)
  }

  skipNewlines(): void {
    while (this.peek()?.kind === 'newline') this.position++
  }

  /** Skips newlines and semicolons. */
  skipTerminators(): void {
    while (this.peek()?.kind === 'newline' || this.is(';')) this.position++
  }
}
