import { indentOf, lastIndex, stepIndex } from './columns.ts'
import { readCommandLine } from './command-line.ts'
import type { Editor } from './editor.ts'
import { fail, notSimulated } from './errors.ts'
import { isCharacter, keyName, textOfKeys } from './input.ts'
import { insert, type InsertRequest } from './insert.ts'
import { byKey } from './motions.ts'
import { changeCase, fill, increment, join, reindent, remove, shift, yank } from './operators.ts'
import { put, putOver, registerToPut } from './put.ts'
import { motionRegion, type Region } from './region.ts'
import { insertInBlock } from './visual.ts'

/** The commands that change text, and that `.` repeats. */

export interface Command {
  readonly editor: Editor
  readonly key: string
  readonly count: number
  readonly hasCount: boolean
  readonly register?: string
}

/**
 * A command's result. False means that cursor keys were used in Insert mode, so `.` repeats only the text typed after
 * them.
 */
type Outcome = void | Promise<boolean | void>

async function readCharacter(editor: Editor): Promise<string> {
  const key = await editor.input.next()
  if (key === '\x16') return textOfKeys([await editor.input.next()])
  return key === 'Enter' || (isCharacter(key) && key !== '\x03') ? key : fail()
}

function change({ editor, register }: Command, region: Region): Outcome {
  remove(editor, region, register, true)
  if (region.kind === 'block') return insertInBlock(editor, region, 'c', 1)
  return insert(editor, { emptied: region.kind === 'line' })
}

function insertAtEdge({ editor, key, count }: Command, region: Region): Outcome {
  if (region.kind === 'block') return insertInBlock(editor, region, key, count)
  const { start, end } = region
  const step = Number(region.kind === 'line' && end.column !== start.column)
  const column = stepIndex(editor.buffer.lines[end.row]!, end.column, step)
  editor.moveTo(key === 'I' ? { row: start.row, column: 0 } : { row: end.row, column })
  return insert(editor, { count })
}

async function filter({ editor }: Command, { start, end }: Region): Promise<void> {
  editor.moveTo(start)
  const range = end.row === start.row ? '.' : `.,.+${end.row - start.row}`
  await editor.ex((await readCommandLine(editor, ':', `${range}!`)) ?? fail())
}

/** The operators that act on a region, by key. In Normal mode, the motion has already consumed the count. */
export const regionCommands = byKey<(command: Command, region: Region) => Outcome>([
  [['d'], ({ editor, register }, region) => remove(editor, region, register)],
  [['c'], change],
  [
    ['y'],
    ({ editor, register }, region) => {
      yank(editor, region, register)
      editor.moveTo(region.start)
    },
  ],
  [['<', '>'], ({ editor, key, count }, region) => shift(editor, region, key === '>' ? count : -count)],
  [['='], ({ editor }, region) => reindent(editor, region)],
  [['!'], filter],
  [['g~', 'gu', 'gU'], ({ editor, key }, region) => changeCase(editor, region, key[1]!)],
  [['I', 'A'], insertAtEdge],
  [
    ['J', 'gJ'],
    ({ editor, key }, { start, end }) => {
      editor.moveTo(start)
      join(editor, start.row, Math.max(end.row, start.row + 1), key === 'J')
    },
  ],
  [
    ['r'],
    async ({ editor }, region) => {
      const char = await readCharacter(editor)
      return char === 'Enter' ? notSimulated(`Visual r with ${keyName(char)}`) : fill(editor, region, char)
    },
  ],
  [
    ['p', 'P'],
    ({ editor, key, count, register }, region) =>
      putOver(editor, region, registerToPut(editor, register), count, key === 'P'),
  ],
])

function insertAt(column: (line: string, cursor: number) => number, request: InsertRequest = {}) {
  return ({ editor, count }: Command): Outcome => {
    const { row, line, column: cursor } = editor.buffer
    editor.moveTo({ row, column: column(line, cursor) })
    return insert(editor, { ...request, count })
  }
}

async function replaceCharacters({ editor, count }: Command): Promise<void> {
  const { buffer, input, options } = editor
  const char = await readCharacter(editor)
  const { row, column, line } = buffer
  if ([...line.slice(column)].length < count) fail()
  const end = { row, column: stepIndex(line, column, count) }
  const expands = char === '\t' && (options.expandtab || options.smarttab)
  if (char !== 'Enter' && !expands) {
    buffer.replaceText(buffer.cursor, end, [char.repeat(count)])
    return editor.moveTo({ row, column: column + lastIndex(char.repeat(count)) })
  }
  if (!expands) buffer.replaceText(buffer.cursor, end, [''])
  await input.isolate([char], async () => void (await insert(editor, expands ? { replace: true, count } : {})))
}

function switchCase({ editor, count }: Command): void {
  const { row, line, column } = editor.buffer
  if (line === '') fail()
  const to = { row, column: stepIndex(line, column, count) }
  changeCase(editor, motionRegion(editor, { to, extent: 'exclusive' }, '~'), '~')
  editor.moveTo(to)
}

function joinLines({ editor, key, count }: Command): void {
  const { row, lastRow } = editor.buffer
  join(editor, row, count <= 2 ? row + 1 : Math.min(lastRow, row + count - 1), key === 'J')
}

/** Normal mode changes that take no motion. */
export const simpleChanges = byKey<(command: Command) => Outcome>([
  [['i', 'Insert'], insertAt((_, cursor) => cursor)],
  [['a'], insertAt((line, cursor) => stepIndex(line, cursor, 1))],
  [['I'], insertAt((line) => indentOf(line).length)],
  [['gI'], insertAt(() => 0)],
  [['A'], insertAt((line) => line.length)],
  [['R'], insertAt((_, cursor) => cursor, { replace: true })],
  [['o'], insertAt((_, cursor) => cursor, { open: 'below' })],
  [['O'], insertAt((_, cursor) => cursor, { open: 'above' })],
  [
    ['gi'],
    ({ editor, count }) => {
      editor.mode = 'insert'
      editor.moveTo(editor.inside(editor.buffer.marks.get('^') ?? editor.buffer))
      return insert(editor, { count })
    },
  ],
  [['r'], replaceCharacters],
  [['~'], switchCase],
  [['J', 'gJ'], joinLines],
  [['p', 'P'], ({ editor, key, count, register }) => put(editor, registerToPut(editor, register), key === 'p', count)],
  [['\x01', '\x18'], ({ editor, key, count }) => increment(editor, key === '\x01' ? count : -count)],
])
