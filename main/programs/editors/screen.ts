import type { Terminal } from '../../node/runtime/processes/terminal.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/** A full-screen terminal display that redraws only the rows that changed. */
export class Screen {
  readonly #context: ProcessContext
  readonly #terminal: Terminal
  readonly #bracketedPaste: boolean
  #shown: string[] = []
  isOpen = false

  /** With `bracketedPaste`, the terminal marks the start and end of pasted text. */
  constructor(context: ProcessContext, terminal: Terminal, { bracketedPaste = false } = {}) {
    this.#bracketedPaste = bracketedPaste
    this.#context = context
    this.#terminal = terminal
  }

  get columns(): number {
    return this.#terminal.columns
  }

  get rows(): number {
    return this.#terminal.rows
  }

  /** Puts the terminal in raw mode and switches to the alternate screen. */
  async open(): Promise<void> {
    this.#terminal.raw = true
    this.#shown = []
    this.isOpen = true
    await this.#write(`\x1b[?1049h\x1b[H\x1b[2J${this.#bracketedPaste ? '\x1b[?2004h' : ''}`)
  }

  /** Leaves the alternate screen and raw mode. */
  async close(): Promise<void> {
    this.isOpen = false
    await this.#write(`${this.#bracketedPaste ? '\x1b[?2004l' : ''}\x1b[${this.rows};1H\x1b[K\x1b[?1049l`)
    this.#terminal.raw = false
  }

  /** Clears the screen, so that the next draw repaints every row. */
  async clear(): Promise<void> {
    this.#shown = []
    await this.#write('\x1b[H\x1b[2J')
  }

  /**
   * Draws the rows and places the cursor (0-based). Rows may contain escape sequences, and must fit the terminal's
   * width.
   */
  async draw(rows: readonly string[], cursorRow: number, cursorColumn: number): Promise<void> {
    let text = ''
    for (let row = 0; row < this.rows; row++) {
      const wanted = rows[row] ?? ''
      if (this.#shown[row] === wanted) continue
      if (this.#shown[row] === undefined && wanted === '') {
        this.#shown[row] = wanted
        continue
      }
      text += `\x1b[${row + 1};1H\x1b[K${wanted}`
      this.#shown[row] = wanted
    }
    this.#shown.length = Math.min(this.#shown.length, this.rows)
    await this.#write(`${text}\x1b[${cursorRow + 1};${cursorColumn + 1}H`)
  }

  async #write(text: string): Promise<void> {
    const room = this.#terminal.file.write(new TextEncoder().encode(text))
    if (room) await room
    const pause = this.#context.work(0.02 + text.length / 20_000)
    if (pause) await pause
  }
}

const tabWidth = 8

/** The screen column of the character at `index`, with tabs expanded. */
export function columnOf(line: string, index: number): number {
  let column = 0
  for (let at = 0; at < index && at < line.length; at++) column += widthOf(line[at]!, column)
  return column
}

function widthOf(char: string, column: number): number {
  if (char === '\t') return tabWidth - (column % tabWidth)
  return char < ' ' || char === '\x7f' ? 2 : 1
}

/** Renders a line for display: tabs as spaces, control characters as `^X`. */
export function visible(line: string): string {
  if (!/[\x00-\x1f\x7f]/.test(line)) return line
  let text = ''
  for (const char of line) {
    if (char === '\t') text += ' '.repeat(tabWidth - (text.length % tabWidth))
    else if (char < ' ') text += `^${String.fromCharCode(char.charCodeAt(0) + 64)}`
    else text += char === '\x7f' ? '^?' : char
  }
  return text
}
