import type { IBuffer, IMarker, Terminal } from '@xterm/xterm'
import type { Span } from '../../../../preload/contract/terminal-marks.ts'
import { runLinesMax, type MarkedWriter, type RunSpan } from '../marked-writer.ts'
import { cursorOffset, cursorRow, firstRowOf, lineAt, linesBetween, type BufferLine } from '../cells/buffer-lines.ts'

/** Each span's `at` counts from the start of `text`. */
export interface MarkedLine extends BufferLine {
  readonly spans: readonly Span[]
}

/** Ties the number of a line to its first row. */
interface Anchor {
  readonly marker: IMarker
  readonly number: number
}

const overwrittenMax = 20

/**
 * Knows where the spans are in a terminal's scrollback. It numbers the lines as they were printed, which wrapping does
 * not change. xterm.js updates every marker for each row that scrolls out, so only one line in 50 has a marker.
 */
export class SpanIndex {
  readonly #terminal: Terminal
  /** By line number, in the order of printing. */
  readonly #lines = new Map<number, RunSpan[]>()
  #anchors: Anchor[] = []
  /** The anchor that follows the cursor through unmarked output. */
  #follower: Anchor | undefined
  #cursorNumber = 0

  constructor(terminal: Terminal, writer: Pick<MarkedWriter, 'onRun'>) {
    this.#terminal = terminal
    writer.onRun((run) => this.#add(run))
    terminal.onWriteParsed(() => this.#follow())
    let { cols } = terminal
    terminal.onResize((size) => {
      if (size.cols < cols && this.#buffer.length >= terminal.options.scrollback!) this.#anchorAgain()
      cols = size.cols
    })
    // A reset replaces the buffer, and leaves its markers as they were.
    let shown = terminal.buffer.active.type
    terminal.buffer.onBufferChange(({ type }) => {
      if (type === shown) this.#clear()
      shown = type
    })
    terminal.parser.registerEscHandler({ final: 'c' }, () => (this.#clear(), false))
    terminal.parser.registerCsiHandler({ final: 'J' }, ([part]) => (part === 2 && this.#forgetScreen(), false))
  }

  /** How many lines have spans. */
  get size(): number {
    this.#prune()
    return this.#lines.size
  }

  /** The whole lines that touch the rows `from` to `to` of the normal buffer, with the spans whose text is still there. */
  read(from: number, to: number = from): MarkedLine[] {
    this.#prune()
    const buffer = this.#buffer
    const lines: MarkedLine[] = []
    const first = this.#numberAt(Math.min(Math.max(from, 0), buffer.length))
    for (let row = Math.max(from, 0); row <= Math.min(to, buffer.length - 1);) {
      const line = lineAt(buffer, row)
      const spans = (this.#lines.get(first + lines.length) ?? [])
        .filter(({ at, text }) => line.text.startsWith(text, at))
        .map(({ at, text, meaning }): Span => [at, text.length, meaning])
      lines.push({ ...line, spans })
      row = line.lastRow + 1
    }
    return lines
  }

  get #buffer(): IBuffer {
    return this.#terminal.buffer.normal
  }

  get #isShown(): boolean {
    return this.#terminal.buffer.active.type === 'normal'
  }

  #numberAt(row: number): number {
    const anchor = this.#anchors.findLast(({ marker }) => marker.line <= row) ?? this.#anchors[0]
    return anchor ? anchor.number + linesBetween(this.#buffer, anchor.marker.line, row) : 0
  }

  #anchor(row: number, number: number): Anchor {
    const buffer = this.#buffer
    const anchor = { marker: this.#terminal.registerMarker(firstRowOf(buffer, row) - cursorRow(buffer)), number }
    this.#anchors.push(anchor)
    return anchor
  }

  #add(run: readonly RunSpan[]): void {
    if (!this.#isShown) return
    this.#prune()
    const row = cursorRow(this.#buffer)
    const first = this.#numberAt(row)
    const last = this.#anchors.at(-1)
    if (!last || first - last.number >= runLinesMax) this.#anchor(row, first)
    this.#follower = undefined
    const start = cursorOffset(this.#buffer) - run[0]!.text.length
    // A line may be printed in several writes.
    let spans = this.#lines.get(first)?.filter(({ at, text }) => at + text.length <= start) ?? []
    this.#lines.set(first, spans)
    let line = 0
    for (const span of run) {
      if (span.line !== line) this.#lines.set(first + (line = span.line), (spans = []))
      spans.push(line === 0 ? { ...span, at: start + span.at } : span)
    }
  }

  /** Keeps an anchor near the cursor, from which lines are counted once their own anchor has scrolled out. */
  #follow(): void {
    if (this.#lines.size === 0 || !this.#isShown) return
    this.#prune()
    const last = this.#anchors.at(-1)
    if (!last) return
    const row = cursorRow(this.#buffer)
    this.#cursorNumber = this.#numberAt(row)
    if (this.#cursorNumber - last.number < runLinesMax) return
    this.#follower?.marker.dispose()
    this.#follower = this.#anchor(row, this.#cursorNumber)
  }

  /**
   * When narrowing pushes lines out of a full scrollback, xterm.js misplaces its markers, and may overwrite the last
   * few lines. So this counts up from the cursor, and lets a marked line above those show how many were lost.
   */
  #anchorAgain(): void {
    if (this.#lines.size === 0 || !this.#isShown) return
    for (const { marker } of this.#anchors.splice(0)) marker.dispose()
    const buffer = this.#buffer
    const firstRows: number[] = []
    for (let row = 0; row <= cursorRow(buffer); row++) if (!buffer.getLine(row)?.isWrapped) firstRows.push(row)
    let top = this.#cursorNumber - firstRows.length + 1
    const [number, spans] = [...this.#lines].findLast(([each]) => each < this.#cursorNumber - overwrittenMax) ?? []
    if (number !== undefined && number >= top) {
      const lost = firstRows
        .slice(number - top, number - top + overwrittenMax)
        .findIndex((row) => spans?.every(({ at, text }) => lineAt(buffer, row).text.startsWith(text, at)))
      top -= Math.max(lost, 0)
    }
    for (let line = (firstRows.length - 1) % runLinesMax; line >= 0 && line < firstRows.length; line += runLinesMax)
      this.#anchor(firstRows[line]!, top + line)
  }

  /** Frees the lines that have scrolled out or were cleared. */
  #prune(): void {
    if (this.#anchors.some(({ marker }) => marker.isDisposed))
      this.#anchors = this.#anchors.filter(({ marker }) => !marker.isDisposed)
    const [first] = this.#anchors
    // Each line takes at least one row.
    const top = first ? first.number - first.marker.line : Infinity
    for (const number of this.#lines.keys()) {
      if (number >= top) return
      this.#lines.delete(number)
    }
    this.#clear()
  }

  /** What is printed on a cleared screen must not inherit a span, even if it is the same text. */
  #forgetScreen(): void {
    if (!this.#isShown) return
    this.#prune()
    const top = this.#numberAt(this.#buffer.baseY)
    for (const number of this.#lines.keys()) if (number >= top) this.#lines.delete(number)
  }

  #clear(): void {
    for (const { marker } of this.#anchors.splice(0)) marker.dispose()
    this.#lines.clear()
  }
}
