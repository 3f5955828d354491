import type { Editor } from './editor.ts'
import { fail } from './errors.ts'
import { untilDelimiter } from './pattern.ts'
import { searchFrom, usePattern } from './search.ts'

export function readRange(editor: Editor, text: string): { rows: number[]; rest: string } {
  const { buffer } = editor
  if (text.startsWith('%')) return { rows: [0, buffer.lastRow], rest: text.slice(1) }
  if (text.startsWith('*')) return readRange(editor, `'<,'>${text.slice(1)}`)
  const rows: number[] = []
  for (let rest = text; ; rest = rest.slice(1)) {
    const address = readAddress(editor, rest)
    rest = address.rest
    const continues = /^[,;]/.test(rest)
    if (address.row !== undefined || continues || rows.length > 0) rows.push(address.row ?? buffer.row)
    if (!continues) return { rows: rows.slice(-2), rest }
    if (rest.startsWith(';')) buffer.cursor = editor.inside({ row: rows.at(-1)!, column: buffer.column })
  }
}

export function readAddress(editor: Editor, text: string): { row: number | undefined; rest: string } {
  const { buffer } = editor
  const head = /^\s*(\d+|[.$/?]|'.|)/.exec(text)!
  const base = head[1]!
  let rest = text.slice(head[0].length)
  let row: number | undefined
  if (base === '.') row = buffer.row
  else if (base === '$') row = buffer.lastRow
  else if (base.startsWith("'")) row = (buffer.marks.get(base[1]!) ?? fail('E20: Mark not set')).row
  else if (base === '/' || base === '?') {
    const [pattern, after = ''] = untilDelimiter(rest, base)
    usePattern(editor, pattern)
    editor.search.forward = base === '/'
    row = searchFrom(editor, { row: buffer.row, column: base === '/' ? Infinity : 0 }, base === '/').row
    rest = after
  } else if (base !== '') row = Number(base) - 1
  const offsets = /^(\s*[-+]\d*)*\s*/.exec(rest)![0]
  for (const [offset] of offsets.matchAll(/[-+]\d*/g)) row = (row ?? buffer.row) + Number(offset.padEnd(2, '1'))
  return { row, rest: rest.slice(offsets.length) }
}
