import type { IBufferRange, Terminal } from '@xterm/xterm'
import type { Span, SpanMeaning } from '../../../../preload/contract/terminal-marks.ts'
import { cellsOf } from '../cells/buffer-lines.ts'
import type { MarkedLine, SpanIndex } from './span-index.ts'

export type LinkMeaning = Exclude<SpanMeaning, { type: 'tone' }>

/** A name, a state or a column, where it stands now. */
export interface ScreenLink {
  readonly line: MarkedLine
  readonly at: number
  readonly text: string
  readonly meaning: LinkMeaning
}

export const linksOf = (line: MarkedLine | undefined): ScreenLink[] =>
  line?.spans.flatMap(([at, length, meaning]: Span) =>
    meaning.type === 'tone' ? [] : { line, at, text: line.text.slice(at, at + length), meaning },
  ) ?? []

export const rangeOf = (terminal: Terminal, { line, at, text }: ScreenLink): IBufferRange =>
  cellsOf(terminal.buffer.normal, line, at, text.length)

/** Finds a link again in the line at `row`. Returns undefined if its text has been overwritten, or has moved away. */
export const findAgain = (spans: SpanIndex, link: ScreenLink, row = link.line.firstRow): ScreenLink | undefined =>
  linksOf(spans.read(row)[0]).find(({ at, meaning }) => at === link.at && meaning === link.meaning)

const pageRows = 200

/** Yields the links of each line that has some, from `row` upwards or downwards. */
export function* linkedLines(spans: SpanIndex, row: number, step: 1 | -1): Generator<ScreenLink[]> {
  while (row >= 0) {
    const lines = step > 0 ? spans.read(row, row + pageRows) : spans.read(row - pageRows, row).reverse()
    const last = lines.at(-1)
    if (!last) return
    yield* lines.map(linksOf).filter((links) => links.length > 0)
    row = step > 0 ? last.lastRow + 1 : last.firstRow - 1
  }
}

/** The link at which the keyboard starts: the first name from `row` on, or else the nearest link. */
export function firstLink(spans: SpanIndex, row: number): ScreenLink | undefined {
  let other: ScreenLink | undefined
  for (const links of linkedLines(spans, row, 1)) {
    const name = nameIn(links)
    if (name) return name
    other ??= links[0]
  }
  const [above = []] = other ? [] : linkedLines(spans, row - 1, -1)
  return other ?? nameIn(above) ?? above[0]
}

/** A row's own object has a uid, and its namespace or node has none. */
function nameIn(links: readonly ScreenLink[]): ScreenLink | undefined {
  const names = links.filter(({ meaning }) => meaning.type === 'object')
  return names.find(({ meaning }) => 'uid' in meaning) ?? names[0]
}

/** Moves by `count` lines with links, as far as there are any, to the link that is nearest to `column`. */
export function linkByLines(spans: SpanIndex, from: ScreenLink, count: number, column: number): ScreenLink {
  const { firstRow, lastRow } = from.line
  let left = Math.abs(count)
  let reached = [from]
  for (reached of count > 0 ? linkedLines(spans, lastRow + 1, 1) : linkedLines(spans, firstRow - 1, -1))
    if (--left === 0) break
  return reached.reduce((best, each) => (Math.abs(each.at - column) < Math.abs(best.at - column) ? each : best))
}

/** Moves by `count` links within the line, as far as there are any. */
export function linkInLine(from: ScreenLink, count: number): ScreenLink {
  const links = linksOf(from.line)
  const index = links.findIndex(({ at }) => at === from.at) + count
  return links[Math.max(0, Math.min(links.length - 1, index))]!
}
