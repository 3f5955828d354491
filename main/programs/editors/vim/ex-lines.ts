import { charWidth, whitespace } from './columns.ts'
import { fail, notSimulated } from './errors.ts'
import type { ExCall, ExCommand } from './ex-call.ts'
import { readAddress } from './ex-range.ts'
import { keysOf } from './input.ts'
import { join, remove, shift, yank } from './operators.ts'
import { setOption } from './options.ts'
import { putLines, registerToPut } from './put.ts'
import { lineRegion, type Region } from './region.ts'
import { checkRegisterName, textOf } from './registers.ts'
import { endSelection } from './visual.ts'

/** Ex commands that work on whole lines. */

/** The lines of the range or, with a count, that many lines starting at the range's last line. */
function counted({ editor, first, last }: ExCall, count: string): Region {
  if (!/^\d*$/.test(count)) fail(`E488: Trailing characters: ${count}`)
  if (count === '') return lineRegion(first, last)
  if (Number(count) === 0) fail('E939: Positive count required')
  return lineRegion(last, Math.min(editor.buffer.lastRow, last + Number(count) - 1))
}

function withRegister(call: ExCall): [Region, string | undefined] {
  const [, register, count = ''] = /^(\D)?\s*(.*)$/.exec(call.argument)!
  if (register) checkRegisterName(register)
  return [counted(call, count), register]
}

function copyOrMove({ editor, name, first, last, argument }: ExCall): void {
  const { buffer } = editor
  const { row, rest } = readAddress(editor, argument)
  if (row === undefined || row < -1 || row > buffer.lastRow || rest !== '') fail('E16: Invalid range')
  const moves = name === 'move'
  if (moves && row >= first && row < last) fail('E134: Cannot move a range of lines into itself')
  const lines = buffer.lines.slice(first, last + 1)
  if (!moves || (row !== last && row !== first - 1)) {
    buffer.replace(row + 1, 0, lines)
    if (moves) buffer.replace(row < first ? last + 1 : first, lines.length, [])
    editor.report(lines.length, moves ? 'lines moved' : 'more lines')
  }
  editor.moveTo(editor.startOfRow(moves && row >= last ? row : row + lines.length))
}

function shiftLines(call: ExCall): void {
  const { editor, name, argument } = call
  const more = (name === '>' ? /^>*/ : /^<*/).exec(argument)![0].length
  const region = counted(call, argument.slice(more).trim())
  shift(editor, region, (name === '>' ? 1 : -1) * (more + 1))
  editor.moveTo(editor.startOfRow(region.end.row))
}

function joinLines(call: ExCall): void {
  const { editor, addresses, argument, bang } = call
  const { start, end } = counted(call, argument)
  editor.moveTo({ row: start.row, column: editor.buffer.column })
  if (start.row === end.row && (addresses === 2 || (argument !== '' && addresses > 0))) return
  join(editor, start.row, Math.max(end.row, start.row + 1), !bang)
  editor.moveTo(editor.startOfRow(start.row))
}

function sort({ editor, first, last, bang, argument }: ExCall): void {
  const { buffer } = editor
  if (!/^[inu\s]*$/.test(argument)) notSimulated(`:sort ${argument}`)
  const text = (line: string): string => (argument.includes('i') ? line.toLowerCase() : line)
  const key = argument.includes('n') ? (line: string) => Number(/-?\d+/.exec(line)?.[0] ?? -Infinity) : text
  const before = buffer.lines.slice(first, last + 1)
  let lines = before.toSorted((a, b) => (key(a) < key(b) ? -1 : Number(key(a) > key(b))))
  if (bang) lines.reverse()
  if (argument.includes('u')) lines = lines.filter((line, at, all) => at === 0 || text(line) !== text(all[at - 1]!))
  if (before.length < 2) return
  buffer.replace(first, before.length, lines)
  editor.moveTo(editor.startOfRow(first))
}

/**
 * `:retab`: rewrites white space that contains a tab (with `!`, all white space) for the new tab stop, keeping its
 * width.
 */
function retab({ editor, first, last, bang, argument }: ExCall): void {
  const { buffer, options } = editor
  const before = options.tabstop
  const cursorColumn = (editor.wantedColumn ??= editor.cursorColumn())
  if (argument !== '' && argument !== '0') setOption(options, `tabstop=${argument}`)
  for (let row = first; row <= last; row++) {
    let column = 0
    const line = buffer.lines[row]!.replace(/[ \t]+|[^ \t]+/g, (run) => {
      const start = column
      for (const char of run) column += charWidth(char, column, before)
      if (!run.includes('\t') && !(bang && run.startsWith('  '))) return run
      const rewritten = whitespace(start, column, options)
      return options.expandtab || run.includes('\t') || rewritten.length < run.length ? rewritten : run
    })
    if (line !== buffer.lines[row]) buffer.setLine(row, line)
  }
  editor.wantedColumn = cursorColumn
  buffer.cursor = editor.positionInRow(buffer.row)
}

async function normal({ editor, first, last, addresses, argument }: ExCall): Promise<void> {
  const { buffer, input } = editor
  if (argument === '') fail('E471: Argument required')
  for (let row = first; row <= last; row++) {
    if (addresses > 0) editor.moveTo({ row: Math.min(row, buffer.lastRow), column: 0 })
    await input.isolate(keysOf(argument), async () => {
      while (input.replaying && editor.exitCode === undefined) await editor.normal()
    })
    if (addresses > 0) endSelection(editor)
  }
}

function print({ editor, first, last }: ExCall): void {
  editor.print(editor.buffer.lines.slice(first, last + 1))
  editor.moveTo(editor.startOfRow(last))
}

function listRegisters({ editor, argument }: ExCall): void {
  const rows = editor.registers
    .entries()
    .filter(([name]) => argument === '' || argument.includes(name))
    .map(([name, text]) => `  ${text.kind[0]}  "${name}   ${textOf(text).slice(0, 60).replaceAll('\n', '^J')}`)
  editor.print(['Type Name Content', ...rows])
}

export const lineCommands: readonly ExCommand[] = [
  { name: 'd[elete]', range: 'line', run: (call) => remove(call.editor, ...withRegister(call)) },
  { name: 'y[ank]', range: 'line', run: (call) => yank(call.editor, ...withRegister(call)) },
  {
    name: 'pu[t]',
    range: 'line',
    zero: true,
    run({ editor, last, bang, argument }) {
      const { lines } = registerToPut(editor, argument || '"')
      const row = Math.max(0, last + Number(!bang))
      editor.moveTo(editor.inside({ row: last, column: editor.buffer.column }))
      putLines(editor, row, lines)
      editor.moveTo(editor.startOfRow(row + lines.length - 1))
    },
  },
  ...['m[ove]', 'co[py]', 't'].map((name): ExCommand => ({ name, range: 'line', run: copyOrMove })),
  ...['<', '>'].map((name): ExCommand => ({ name, range: 'line', run: shiftLines })),
  { name: 'j[oin]', range: 'line', run: joinLines },
  { name: 'sor[t]', range: 'all', run: sort },
  { name: 'ret[ab]', range: 'all', run: retab },
  { name: 'norm[al]', range: 'line', takes: 'rest', run: normal },
  { name: 'p[rint]', range: 'line', takes: 'none', run: print },
  { name: '=', range: 'all', takes: 'none', run: ({ editor, last }) => editor.showMessage(String(last + 1)) },
  { name: 'u[ndo]', takes: 'none', run: ({ editor }) => void editor.buffer.undo() },
  { name: 'red[o]', takes: 'none', run: ({ editor }) => void editor.buffer.redo() },
  { name: 'reg[isters]', run: listRegisters },
]
