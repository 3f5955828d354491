import type { Span, SpanMeaning } from '../../../preload/contract/terminal-marks.ts'
import { escapeTerminal } from '../../kernel/terminal-text.ts'
import { toned, type Printed } from './marks/printed.ts'

/** What a whole cell means, or the spans of its parts. */
export type CellMeaning = SpanMeaning | readonly Span[] | undefined
type Lines = readonly (readonly string[])[]

/**
 * Aligns cells as Go's tabwriter does for kubectl: columns as wide as their widest cell plus three spaces, the last
 * cell of a line unpadded. Widths are counted in characters.
 */
export class TabWriter {
  readonly #padding: number
  readonly #minWidth: number
  /** A column never narrows again, so the rows of a watch stay under their header. */
  readonly #widths: number[] = []
  #lines: (readonly string[])[] = []
  #meanings: ((() => readonly CellMeaning[]) | undefined)[] = []

  constructor(options: { readonly minWidth?: number; readonly padding?: number } = {}) {
    this.#minWidth = options.minWidth ?? 6
    this.#padding = options.padding ?? 3
  }

  /** `meanings` has an entry for each cell, and is called only for a terminal that takes marks. */
  row(cells: readonly string[], meanings?: () => readonly CellMeaning[]): void {
    this.#lines.push(cells.map(escapeTerminal))
    this.#meanings.push(meanings)
  }

  /** A row of headings that need no description. */
  headings(cells: readonly string[]): void {
    this.row(cells, () => cells.map(() => toned('muted')))
  }

  /** Returns the buffered rows as aligned, newline-terminated lines, and clears the buffer. */
  flush(): string {
    return this.print()[0]
  }

  /** Like `flush`, with the spans of the cells. */
  print(): Printed {
    const [lines, meanings] = [this.#lines, this.#meanings]
    this.#lines = []
    this.#meanings = []
    const padded = pad(lines, this.#minWidth, this.#padding, this.#widths)
    return [textOf(padded), () => cellSpans(lines, padded, (index) => meanings[index]?.())]
  }
}

/** The spans of a cell that starts at `at`. */
export function cellSpansAt(at: number, cell: string, meaning: CellMeaning): Span[] {
  if (!meaning || cell === '' || cell.includes('\n')) return []
  return 'type' in meaning ? [[at, cell.length, meaning]] : meaning.map((part) => [at + part[0], part[1], part[2]])
}

/** Places the meanings of cells. `padded` holds each cell of `lines` with what follows it, up to the line break. */
export function cellSpans(
  lines: Lines,
  padded: Lines,
  meaningsOf: (line: number) => readonly CellMeaning[] | undefined,
): Span[] {
  const spans: Span[] = []
  let at = 0
  lines.forEach((cells, index) => {
    const meanings = meaningsOf(index)
    cells.forEach((cell, column) => {
      const meaning = meanings?.[column]
      if (meaning) spans.push(...cellSpansAt(at, cell, meaning))
      at += padded[index]![column]!.length
    })
    at++
  })
  return spans
}

/** Aligns cells. As in text/tabwriter, a column spans consecutive lines that have a non-final cell at that position. */
export const align = (lines: Lines, minWidth: number, padding: number): string => textOf(pad(lines, minWidth, padding))

const textOf = (padded: Lines): string => padded.map((cells) => `${cells.join('')}\n`).join('')

function pad(lines: Lines, minWidth: number, padding: number, remembered?: number[]): Lines {
  const widths: number[][] = lines.map((cells) => new Array<number>(cells.length).fill(0))
  const deepest = lines.reduce((most, cells) => Math.max(most, cells.length), 0)
  for (let column = 0; column < deepest; column++) {
    let start = 0
    while (start < lines.length) {
      if (lines[start]!.length - 1 <= column) {
        start++
        continue
      }
      let end = start
      let width = 0
      while (end < lines.length && lines[end]!.length - 1 > column) {
        const length = characters(lines[end]![column]!)
        if (length > 0) width = Math.max(width, length + padding)
        end++
      }
      width = Math.max(width, minWidth, remembered?.[column] ?? 0)
      if (remembered) remembered[column] = width
      for (let index = start; index < end; index++) widths[index]![column] = width
      start = end
    }
  }
  return lines.map((cells, index) =>
    cells.map((cell, column) =>
      column < cells.length - 1 ? cell + ' '.repeat(Math.max(0, widths[index]![column]! - characters(cell))) : cell,
    ),
  )
}

export function characters(text: string): number {
  if (!/[\ud800-\udbff]/.test(text)) return text.length
  let count = 0
  for (const _ of text) count++
  return count
}
