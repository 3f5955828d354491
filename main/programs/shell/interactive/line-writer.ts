import type { EditedLine, Mark, Moment, SpanMeaning } from '../../../../preload/contract/terminal-marks.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import type { LineBuffer } from './line-buffer.ts'
import { LineDisplay } from './line-display.ts'

const strong: SpanMeaning = { type: 'tone', tone: 'strong' }

/** Writes a prompt and its line to the terminal. A line's mark goes in the same write, so a key costs one message. */
export class LineWriter {
  /** Whether the typed text is marked as bold. */
  isBold = false
  readonly #context: ProcessContext
  readonly #display: LineDisplay

  constructor(context: ProcessContext, terminal: { readonly columns: number }) {
    this.#context = context
    this.#display = new LineDisplay(terminal)
  }

  get canBackspace(): boolean {
    return this.#display.canBackspace
  }

  /** Call when the terminal's cursor is at the start of an empty row. */
  reset(): void {
    this.#display.reset()
  }

  /** Writes a prompt, and marks the start of its last row. */
  start(prompt: string, lastRow: string, mark?: Moment): Promise<void> {
    this.#display.reset()
    this.#display.append(lastRow)
    return this.#context.write(2, prompt, mark && [[prompt.length - lastRow.length, 0, mark]])
  }

  clearScreen(promptMark?: Moment): Promise<void> {
    this.#display.reset()
    return this.#write('\x1b[H\x1b[2J', [], promptMark)
  }

  append(typed: string, mark?: EditedLine): Promise<void> {
    const text = this.#display.append(visible(typed))
    return this.#write(text, this.#spans(0, text), mark)
  }

  backspace(mark?: EditedLine): Promise<void> {
    return this.#write(this.#display.backspace(), [], mark)
  }

  redraw(prompt: string, line: LineBuffer, mark?: EditedLine): Promise<void> {
    return this.#write(...this.#redrawn(prompt, line, line.cursor), mark)
  }

  /** Writes `text` at the end of the line. The mark comes first, while the cursor is still in the line. */
  writeAfterLine(prompt: string, line: LineBuffer, text: string, mark?: EditedLine): Promise<void> {
    const [redrawn, spans] = line.cursor < line.length ? this.#redrawn(prompt, line, line.length) : ['', []]
    return this.#write(redrawn + text, mark ? [[0, 0, mark], ...spans] : spans)
  }

  /** Prints completion choices under the line, as bash does. The line must then be redrawn. */
  async list(prompt: string, line: LineBuffer, choices: readonly string[]): Promise<void> {
    await this.writeAfterLine(prompt, line, `\n${this.#display.list(choices)}`)
    this.#display.reset()
  }

  #redrawn(prompt: string, line: LineBuffer, cursor: number): [text: string, spans: Mark[]] {
    const [before, after] = [visible(line.text(0, cursor)), visible(line.text(cursor))]
    const spans = this.#spans(this.#display.erasure.length + prompt.length, before + after)
    return [this.#display.redraw(prompt + before, after), spans]
  }

  #spans(at: number, typed: string): Mark[] {
    if (!this.isBold) return []
    return [...typed.matchAll(/[^\n]+/g)].map((row) => [at + row.index, row[0].length, strong])
  }

  #write(text: string, marks: readonly Mark[], last?: Moment): Promise<void> {
    const all: readonly Mark[] = last ? [...marks, [text.length, 0, last]] : marks
    return this.#context.write(2, text, all.length > 0 ? all : undefined)
  }
}

/** Renders control characters, which Ctrl-V or a paste can insert, in caret notation (`^X`). */
export function visible(text: string): string {
  return text.replace(/[^\n -\uffff]/g, (control) => `^${String.fromCharCode(control.charCodeAt(0) + 64)}`)
}
