import type { Span } from '../../../../preload/contract/terminal-marks.ts'
import type { ObjectName } from '../../common/marks/meanings.ts'
import { toned } from '../../common/marks/printed.ts'
import { cellSpansAt, type CellMeaning } from '../../common/tab-writer.ts'
import type { TableSubject } from '../printing/cell-meanings.ts'
import type { Description } from './description.ts'
import { lineReader } from './line-meanings.ts'

/**
 * The spans of a description, whose aligned text is `shown`. Only the lines that a describer began are read, so a value
 * with line breaks, such as a container's last message, cannot imitate a key or a row.
 */
export function descriptionSpans(
  description: Description,
  shown: string,
  subject: TableSubject,
  metadata: ObjectName,
): Span[] {
  const read = lineReader(subject, metadata)
  const own = description.ownLines()
  const spans: Span[] = []
  const keys: { readonly indent: number; readonly name: string }[] = []
  let start = 0
  shown.split('\n').forEach((line, index) => {
    const cells = own[index]?.split('\t')
    if (cells) {
      const [, lead = '', key] = /^( *(?:- )?)(?:(\S.*?):(?: |$))?/.exec(cells[0]!)!
      // A line with an empty first cell continues the value above it.
      if (cells[0]!.trim() !== '') while (keys.length > 0 && keys.at(-1)!.indent >= lead.length) keys.pop()
      if (key) {
        keys.push({ indent: lead.length, name: key })
        spans.push([start + lead.length, key.length, toned('key')])
      }
      const texts = cells.map((cell) => cell.trim())
      const meanings = read(keys.map(({ name }) => name).join('\t'), texts, key === undefined && texts[0] !== '')
      placeCells(spans, start, line, texts, meanings)
    }
    start += line.length + 1
  })
  return spans
}

/** Only spaces stand between the cells of a line, so each is where it is next found. */
function placeCells(
  spans: Span[],
  start: number,
  line: string,
  texts: readonly string[],
  meanings: readonly CellMeaning[],
): void {
  let end = 0
  for (const [column, meaning] of meanings.entries()) {
    const text = texts[column] ?? ''
    const at = line.indexOf(text, end)
    if (at < 0) return
    end = at + text.length
    spans.push(...cellSpansAt(start + at, text, meaning))
  }
}
