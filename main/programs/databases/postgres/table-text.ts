import type { Field } from './messages.ts'

export interface TableStyle {
  readonly tuplesOnly: boolean
  readonly unaligned: boolean
  readonly expanded: boolean
  readonly csv: boolean
  readonly separator: string
}

/** OIDs of the numeric types, which psql right-aligns. */
const numeric = new Set([20, 21, 23, 26, 28, 29, 700, 701, 790, 1700, 5069])

const centred = (text: string, width: number): string =>
  text.padStart(text.length + Math.floor((width - text.length) / 2)).padEnd(width)
const widest = (cells: readonly string[]): number =>
  Math.max(0, ...cells.flatMap((cell) => cell.split('\n').map((line) => line.length)))

/** Formats rows as psql prints them. */
export function tableText(
  fields: readonly Field[],
  rows: readonly (readonly (string | null)[])[],
  style: TableStyle,
  title?: string,
  footer?: string,
): string {
  const names = fields.map(({ name }) => name)
  const cells = rows.map((row) => row.map((value) => value ?? ''))
  const count = `(${rows.length} row${rows.length === 1 ? '' : 's'})`
  if (style.csv) {
    const quoted = (value: string): string => (/[",\n\r]/.test(value) ? `"${value.replace(/"/g, '""')}"` : value)
    return [...(style.tuplesOnly ? [] : [names]), ...cells].map((row) => `${row.map(quoted).join(',')}\n`).join('')
  }
  if (style.expanded) return expandedText(names, cells, style)
  if (style.unaligned)
    return `${title && !style.tuplesOnly ? `${title}\n` : ''}${[...(style.tuplesOnly ? [] : [names]), ...cells].map((row) => `${row.join(style.separator)}\n`).join('')}${style.tuplesOnly ? '' : `${footer ?? count}\n`}`
  const widths = names.map((name, index) =>
    Math.max(style.tuplesOnly ? 0 : widest([name]), widest(cells.map((row) => row[index]!))),
  )
  const body = cells.map((row) => rowText(row, widths, fields)).join('')
  if (style.tuplesOnly) return `${body}\n`
  const total = widths.reduce((sum, width) => sum + width + 3, -1)
  const head =
    title === undefined ? '' : `${''.padStart(Math.max(0, Math.floor((total - title.length) / 2)))}${title}\n`
  return `${head} ${names.map((name, index) => centred(name, widths[index]!)).join(' | ')} \n${widths.map((width) => '-'.repeat(width + 2)).join('+')}\n${body}${footer ?? `${count}\n`}\n`
}

/** Formats one row. A multi-line value spans several lines, with `+` marking each line that continues. */
function rowText(row: readonly string[], widths: readonly number[], fields: readonly Field[]): string {
  const columns = row.map((cell) => cell.split('\n'))
  const height = Math.max(1, ...columns.map((lines) => lines.length))
  let text = ''
  for (let line = 0; line < height; line++) {
    text += `${columns
      .map((lines, index) => {
        const content = lines[line] ?? ''
        const goesOn = line < lines.length - 1
        const isLast = index === columns.length - 1
        const padded = numeric.has(fields[index]!.type)
          ? content.padStart(widths[index]!)
          : isLast && !goesOn
            ? content
            : content.padEnd(widths[index]!)
        return ` ${padded}${goesOn ? '+' : isLast ? '' : ' '}`
      })
      .join('|')}\n`
  }
  return text
}

function expandedText(names: readonly string[], cells: readonly (readonly string[])[], style: TableStyle): string {
  if (cells.length === 0) return style.tuplesOnly ? '' : '(0 rows)\n\n'
  if (style.unaligned)
    return cells
      .map((row) => names.map((name, index) => `${name}${style.separator}${row[index]}\n`).join(''))
      .join('\n')
  const left = widest(names)
  const right = widest(cells.flat())
  return `${cells
    .map((row, at) => {
      const label = `-[ RECORD ${at + 1} ]`
      const rule =
        label.length > left + 1
          ? label.padEnd(left + right + 3, '-')
          : `${label.padEnd(left + 1, '-')}+${'-'.repeat(right + 1)}`
      return `${style.tuplesOnly ? '' : `${rule}\n`}${names.map((name, index) => `${name.padEnd(left)} | ${row[index]!.split('\n').join(`+\n${''.padEnd(left)} | `)}\n`).join('')}`
    })
    .join('')}\n`
}
