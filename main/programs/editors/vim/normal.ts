import { LimitExceeded } from '../../../node/runtime/processes/budget/limits.ts'
import { actions } from './actions.ts'
import { regionCommands, simpleChanges, type Command } from './changes.ts'
import type { Editor, SelectionSize } from './editor.ts'
import { fail, notSimulated, VimError } from './errors.ts'
import { isCancel, keyName } from './input.ts'
import { motions, rowAfter, type Motion } from './motions.ts'
import { lineRegion, motionRegion, selectionRegion } from './region.ts'
import { checkRegisterName } from './registers.ts'
import { revealCursor } from './scroll.ts'
import { textObject } from './text-objects.ts'
import { endSelection, regionOfSize, selectionSize, selectObject, swapEnds } from './visual.ts'

const countMax = 999_999
const operators = ['d', 'c', 'y', '<', '>', '=', '!', 'g~', 'gu', 'gU']
/** Commands that are short for an operator and a motion. */
const shorthands: ReadonlyMap<string, string> = new Map(
  Object.entries({ x: 'dl', Delete: 'dl', X: 'dh', D: 'd$', C: 'c$', s: 'cl', S: 'cc', Y: 'yy' }),
)
const visualNames: ReadonlyMap<string, string> = new Map(
  Object.entries({ x: 'd', Delete: 'd', X: 'd', D: 'd', s: 'c', S: 'c', R: 'c', C: 'c', Y: 'y' }).concat(
    Object.entries({ '~': 'g~', u: 'gu', U: 'gU' }),
  ),
)

/** Reads and runs one Normal or Visual mode command. A failure shows its message and ends a macro. */
export async function normalCommand(editor: Editor): Promise<void> {
  const { buffer, input } = editor
  if (input.interactive) buffer.endChange()
  input.command = []
  try {
    await dispatch(await readCommand(editor))
  } catch (error) {
    if (!(error instanceof VimError || error instanceof LimitExceeded)) throw error
    if (error.message !== '') editor.showMessage(error.message, true)
    input.abortReplay()
  }
  buffer.cursor = editor.inside(buffer)
  if (editor.selection) editor.selection.anchor = editor.inside(editor.selection.anchor)
  editor.wantedColumn ??= editor.cursorColumn()
  revealCursor(editor)
}

/** Reads an optional count and a command key. For `g`, `z` and `Z`, the key includes the second character. */
async function readCounted({ input }: Editor): Promise<{ count?: number; key: string }> {
  let digits = ''
  let key = await input.next()
  for (; /^[1-9]$/.test(key) || (key === '0' && digits !== ''); key = await input.next()) digits += key
  input.command.splice(-1 - digits.length, digits.length)
  if (key === 'g' || key === 'z' || key === 'Z') {
    const second = await input.next()
    key += isCancel(second) ? fail() : second
  }
  return { count: digits === '' ? undefined : Number(digits), key }
}

function withCount(command: Command, count: number | undefined): Command {
  if (count === undefined) return command
  if (command.count * count > countMax) fail(`Orrery's vim takes counts up to ${countMax}`)
  return { ...command, count: command.count * count, hasCount: true }
}

async function readCommand(editor: Editor): Promise<Command> {
  let command: Command = { editor, key: '', count: 1, hasCount: false }
  for (;;) {
    const { count, key } = await readCounted(editor)
    if (editor.input.interactive && !editor.input.recording) editor.showMessage('')
    command = { ...withCount(command, count), key }
    if (command.register !== undefined) checkRegisterName(command.register)
    if (key !== '"') return command
    const register = await editor.input.next()
    if (isCancel(register)) fail()
    command = { ...command, register }
    editor.input.command = []
  }
}

async function dispatch(command: Command): Promise<void> {
  const { editor, key } = command
  if (key === 'PasteStart') {
    // Pasted text is never run as commands.
    endSelection(editor)
    return editor.input.feed([editor.buffer.column === 0 ? 'i' : 'a', key, ...(await readPaste(editor)), 'Escape'])
  }
  const motion = motions.get(key)
  if (motion) return move(editor, await motion(command))
  if (editor.selection) {
    if (key === 'o' || key === 'O') return swapEnds(editor, key === 'O')
    if (key === 'i' || key === 'a') return selectObject(editor, key === 'a', await editor.input.next(), command.count)
    if (regionCommands.has(visualNames.get(key) ?? key)) return onSelection(command)
  } else {
    if (key === '.') return repeat(command)
    const shorthand = shorthands.get(key)
    if (shorthand) {
      editor.input.command = [shorthand[0]!]
      editor.input.feed([shorthand[1]!])
      return onMotion({ ...command, key: shorthand[0]! })
    }
    if (operators.includes(key)) return onMotion(command)
    const change = simpleChanges.get(key)
    // Vim records CTRL-A and CTRL-X for `.` even if they find no number.
    if (key === '\x01' || key === '\x18') remember(command)
    if (change) return remember(command, await change(command))
  }
  await (actions.get(key) ?? notSimulated(`The key ${keyName(key)}`))(command)
}

async function readPaste({ input }: Editor): Promise<string[]> {
  const keys = [await input.next()]
  while (keys.at(-1) !== 'PasteEnd' && !isCancel(keys.at(-1)!)) keys.push(await input.next())
  return keys
}

function move(editor: Editor, motion: Motion): void {
  const { buffer } = editor
  if (motion.jump) buffer.marks.set("'", buffer.cursor)
  buffer.cursor = motion.to
  editor.wantedColumn = motion.wantedColumn
  if (motion.incomplete) fail()
}

/** Records the command's keys, so that `.` can repeat it. */
function remember(
  { editor, key, count, hasCount, register }: Command,
  whole?: boolean | void,
  size?: SelectionSize,
): void {
  if (key === 'y') return
  const keys = [...editor.input.command]
  if (whole !== false) editor.lastChange = { keys, count: hasCount ? count : undefined, register, size }
  else if (keys.length > 2) editor.lastChange = { keys }
}

async function onMotion(given: Command): Promise<void> {
  const { editor, key: operator } = given
  const { buffer } = editor
  const { count, key } = await readCounted(editor)
  const command = withCount(given, count)
  if (isCancel(key)) return
  let motion: Motion
  if (key === operator || key === operator.at(-1)) {
    const row = rowAfter(editor, command.count - 1)
    motion = { to: operator === 'y' ? { row, column: buffer.column } : editor.startOfRow(row), extent: 'lines' }
  } else if (key === 'i' || key === 'a')
    motion = textObject(editor, key === 'a', await editor.input.next(), command.count)
  else {
    const handler = motions.get(key) ?? notSimulated(`${operator} followed by ${keyName(key)}`)
    motion = await handler({ ...command, key, operator })
    if (motion.incomplete) move(editor, motion)
  }
  const region = motionRegion(editor, motion, operator)
  remember(command, await regionCommands.get(operator)!({ ...command, count: 1 }, region))
}

/** Runs a command on the Visual selection. `size` is given when `.` repeats the command. */
async function onSelection(given: Command, size?: SelectionSize): Promise<void> {
  const { editor } = given
  const key = visualNames.get(given.key) ?? given.key
  const takesLineEnd = /^(d|c|y|p|P|g[~uU])$/.test(key)
  if (key === '!' && !size) {
    editor.input.feed([':', '!'])
    return
  }
  if (!size && /^[XDSRCY]$/.test(given.key)) {
    // Uppercase commands are linewise. In Visual block mode, D and C extend to the end of each line instead.
    if (editor.selection!.kind !== 'block' || /[SR]/.test(given.key)) editor.selection!.kind = 'line'
    else if (/[DC]/.test(given.key)) editor.wantedColumn = Infinity
  }
  let region = size ? regionOfSize(editor, size, takesLineEnd) : selectionRegion(editor, takesLineEnd)
  size ??= selectionSize(editor)
  if (key === '=') region = lineRegion(region.start.row, region.end.row)
  endSelection(editor)
  const command = { ...given, key }
  const outcome = await regionCommands.get(key)!(command, region)
  if (key === 'p' || key === 'P') editor.lastChange = { keys: ['d'], size }
  else remember(command, outcome, size)
}

async function repeat({ editor, count, hasCount, register: named }: Command): Promise<void> {
  const last = editor.lastChange ?? fail()
  // Repeating a put from a numbered register uses the next register, as in `"1p...`.
  const register = named ?? last.register?.replace(/[1-8]/, (digit) => String(Number(digit) + 1))
  await editor.input.isolate(last.keys, async () => {
    const { key } = await readCounted(editor)
    const times = hasCount && !last.size ? count : last.count
    const command = withCount({ editor, key, count: 1, hasCount: false, register }, times)
    await (last.size ? onSelection(command, last.size) : dispatch(command))
  })
}
