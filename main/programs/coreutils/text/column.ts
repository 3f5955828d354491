import { checkTextLength } from '../../../node/runtime/processes/budget/limits.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { fail } from '../../lib/distribution.ts'
import { readOptions, type ParsedOptions } from '../../lib/options.ts'
import { printError, forEachInput, keptLinesOf } from '../../lib/text-input.ts'
import { columnOptions } from './options.ts'

const help = `Usage: column [options] [FILE...]
Arrange lines in columns, or align their fields as a table.

  -t, --table                     make a table
  -s, --separator CHARS           split fields at these characters (default: blanks)
  -o, --output-separator STRING   put this between columns (default: two spaces)
  -N, --table-columns NAMES       name the columns, separated by commas
  -l, --table-columns-limit N     put the rest of a line in column N
  -d, --table-noheadings          leave out the names
  -R, --table-right COLUMNS       align these columns to the right
  -H, --table-hide COLUMNS        leave out these columns
  -O, --table-order COLUMNS       put these columns first
  -J, --json                      print the table as JSON
  -n, --table-name NAME           name the table in JSON
  -L, --keep-empty-lines          keep empty lines
  -c, --output-width WIDTH        fit a list in this width
  -x, --fillrows                  fill a list row by row
`
const wide = /[\p{Script=Han}\p{Emoji_Presentation}\u3000-\u33ff\uac00-\ud7a3\uff01-\uff60]/gu

/** The display width in terminal cells, ignoring colour escape sequences. */
const widthOf = (text: string): number =>
  /^[ -~]*$/.test(text)
    ? text.length
    : [...text.replace(/\p{Cc}\[[\d;]*m|[\p{Mn}\p{Cc}\p{Cf}]/gu, '').replace(wide, '  ')].length

const widest = (texts: readonly string[]): number => texts.reduce((most, text) => Math.max(most, widthOf(text)), 0)

/** util-linux's column. Like the real tool, it prints invalid UTF-8 bytes as `\xe9`. */
export const column: Program = async (context) => {
  const options = await readOptions(context, columnOptions)
  const { flags, values } = options
  if (flags.has('h') || flags.has('V')) {
    await context.stdout.write(flags.has('h') ? help : 'column from util-linux 2.38.1\n')
    return 0
  }
  const isTable = flags.has('t') || flags.has('J')
  if (!isTable && [...'NRHOn'].some((flag) => flags.has(flag)))
    return fail(context, 'option --table required for all --table-*')
  if (flags.has('J') && !flags.has('N')) return fail(context, 'option --table-columns required for --json')
  if (isTable && flags.has('x')) return fail(context, 'mutually exclusive arguments: --table --fillrows')
  for (const flag of 'cl')
    if (!/^\d+$/.test(values.get(flag) ?? '1')) return fail(context, `invalid columns argument: '${values.get(flag)}'`)
  const lines: string[] = []
  let refused = false
  const code = await forEachInput(context, options.operands, async (reader, path) => {
    for await (const { text } of keptLinesOf(reader)) {
      if (text.includes('\0')) {
        refused = true
        return printError(context, `${path}: binary or UTF-16 input; save it as UTF-8`)
      }
      const line = text.replace(/[\udc80-\udcff]/gu, (byte) => `\\x${(byte.charCodeAt(0) - 0xdc00).toString(16)}`)
      if (/[^ \t\r\v\f]/.test(line)) lines.push(line)
      else if (flags.has('L')) lines.push('')
    }
  })
  const width = Number(values.get('c') ?? context.descriptors[1]?.terminal?.columns ?? context.env.get('COLUMNS') ?? 80)
  if (lines.length > 0 && isTable) await printTable(context, lines, options)
  else for (const line of listed(lines, width, flags.has('x'))) await context.stdout.write(`${line}\n`)
  return refused ? 1 : code
}

function* listed(lines: readonly string[], width: number, byRows: boolean): Generator<string> {
  const tabStop = (position: number): number => (position + 8) & ~7
  const cell = tabStop(widest(lines))
  const columns = Math.max(1, Math.floor(width / cell) || 1)
  const rows = Math.ceil(lines.length / columns)
  for (let row = 0; row < rows; row++) {
    const cells: string[] = []
    for (let at = byRows ? row * columns : row; at < lines.length && cells.length < columns; at += byRows ? 1 : rows)
      cells.push(lines[at]!)
    const last = cells.pop()!
    yield cells.map((text) => text + '\t'.repeat((cell - tabStop(widthOf(text))) / 8 + 1)).join('') + last
  }
}

function fieldsOf(line: string, separators: string | undefined, limit: number): string[] {
  const fields: string[] = []
  let [start, rest] = [0, 0]
  for (let at = 0; at <= line.length; at++) {
    if (at < line.length && !(separators ?? ' \t').includes(line[at]!)) continue
    if (at > start || separators !== undefined) {
      if (fields.length + 1 === limit) return [...fields, line.slice(fields.length > 0 ? rest : start)]
      rest = at + 1
      fields.push(line.slice(start, at))
    }
    start = at + 1
  }
  return fields
}

async function printTable(
  context: ProcessContext,
  lines: readonly string[],
  { flags, values }: ParsedOptions,
): Promise<void> {
  const rows = lines.map((line) => fieldsOf(line, values.get('s'), Number(values.get('l') ?? 0)))
  const names = values.get('N')?.split(',') ?? []
  const count = rows.reduce((most, row) => Math.max(most, row.length), names.length)
  checkTextLength(count * rows.length)
  await context.work((count * rows.length) / 5_000)
  const all = Array.from({ length: count }, (_, at) => at)
  const chosen = async (flag: string): Promise<number[]> => {
    const found: number[] = []
    for (const name of values.get(flag)?.split(',') ?? []) {
      const at = /^\d+$/.test(name) ? Number(name) - 1 : names.indexOf(name)
      if (name === '0') found.push(...all)
      else if (name === '-') found.push(...all.slice(names.length))
      else if (at < 0) await fail(context, `undefined column name '${name}'`)
      else if (at < count) found.push(at)
    }
    return found
  }
  const [right, hidden] = [await chosen('R'), await chosen('H')]
  const shown = [...new Set([...(await chosen('O')), ...all])].filter((at) => !hidden.includes(at))
  if (flags.has('J')) {
    const unnamed = shown.find((at) => at >= names.length)
    if (unnamed !== undefined) await fail(context, `for JSON the name of the column ${unnamed + 1} is required`)
    const objects = rows.map((row) =>
      Object.fromEntries(shown.map((at) => [names[at]!.toLowerCase(), row[at] || null])),
    )
    const json = JSON.stringify({ [values.get('n') ?? 'table']: objects }, null, 3)
    return context.stdout.write(`${json.replace(/\},\n +\{/g, '},{')}\n`)
  }
  if (names.length > 0 && !flags.has('d')) rows.unshift(names)
  const widths = all.map((at) => widest(rows.map((row) => row[at] ?? '')))
  for (const row of rows) {
    const cells = shown.map((at) => {
      const text = row[at] ?? ''
      const padding = ' '.repeat(widths[at]! - widthOf(text))
      if (at === shown.at(-1) && (text === '' || !right.includes(at))) return text
      return right.includes(at) ? padding + text : text + padding
    })
    await context.stdout.write(`${cells.join(values.get('o') ?? '  ')}\n`)
  }
}
