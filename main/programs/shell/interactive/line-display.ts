interface Position {
  readonly row: number
  /** Equals the terminal's width when the row is full and the terminal has not wrapped yet. */
  readonly column: number
}

const origin: Position = { row: 0, column: 0 }
const wide = /[\p{Emoji_Presentation}\u2e80-\ua4cf\uac00-\ud7a3\uff01-\uff60]/u
const escapeSequences = /\p{Cc}(?<![\n\t])(?:\[[\d;?]*[A-Za-z]|\]\P{Cc}*\p{Cc})?/gu

/** Produces the terminal output for a prompt and an edited line, which may take several rows. */
export class LineDisplay {
  readonly #terminal: { readonly columns: number }
  #cursor = origin

  constructor(terminal: { readonly columns: number }) {
    this.#terminal = terminal
  }

  /** Whether a backspace stays on the cursor's row and lands on the last character. */
  get canBackspace(): boolean {
    return this.#cursor.column > 1 && this.#cursor.column < this.#terminal.columns
  }

  /** Call when the terminal's cursor is at the start of an empty row. */
  reset(): void {
    this.#cursor = origin
  }

  append(text: string): string {
    this.#cursor = this.#advance(this.#cursor, text)
    return text
  }

  backspace(): string {
    this.#cursor = { ...this.#cursor, column: this.#cursor.column - 1 }
    return '\b \b'
  }

  /** What the next `redraw` begins with. It erases the prompt and the line. */
  get erasure(): string {
    return `${move(this.#cursor.row, 'A')}\r\x1b[J`
  }

  /** Redraws the prompt and line, and leaves the cursor between `before` and `after`. */
  redraw(before: string, after: string): string {
    const text = this.erasure + before + after
    this.#cursor = this.#advance(origin, before)
    if (after === '') return text
    const end = this.#advance(this.#cursor, after)
    if (this.#cursor.column === this.#terminal.columns) this.#cursor = { row: this.#cursor.row + 1, column: 0 }
    return `${text}${move(end.row - this.#cursor.row, 'A')}\r${move(this.#cursor.column, 'C')}`
  }

  /** Lays out completion choices in columns. */
  list(choices: readonly string[]): string {
    const width = choices.reduce((widest, choice) => Math.max(widest, choice.length), 0) + 2
    const rows = new Array<string>(Math.ceil(choices.length / Math.max(1, Math.floor(this.#terminal.columns / width))))
    choices.forEach(
      (choice, index) => (rows[index % rows.length] = (rows[index % rows.length] ?? '') + choice.padEnd(width)),
    )
    return rows.map((row) => `${row.trimEnd()}\n`).join('')
  }

  #advance({ row, column }: Position, text: string): Position {
    for (const letter of text.replace(escapeSequences, '')) {
      const width = /[\n\p{Mn}\p{Cf}]/u.test(letter) ? 0 : wide.test(letter) ? 2 : 1
      if (letter === '\n' || column + width > (this.#terminal.columns || Infinity)) [row, column] = [row + 1, 0]
      column += width
    }
    return { row, column }
  }
}

function move(count: number, direction: 'A' | 'C'): string {
  return count > 0 ? `\x1b[${count}${direction}` : ''
}
