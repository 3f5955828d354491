import type { Editor } from './editor.ts'
import { realCommand } from './real-names.ts'
import { fail, notSimulated, VimError } from './errors.ts'
import type { ExCommand } from './ex-call.ts'
import { fileCommands } from './ex-files.ts'
import { lineCommands } from './ex-lines.ts'
import { readRange } from './ex-range.ts'
import { settingCommands } from './ex-settings.ts'
import { patternCommands } from './ex-substitute.ts'

const silent: ExCommand = {
  name: 'sil[ent]',
  takes: 'rest',
  async run({ editor, argument, bang }) {
    try {
      await editor.ex(argument)
    } catch (error) {
      if (!bang || !(error instanceof VimError)) throw error
    }
    editor.showMessage('')
  },
}

const commands = [...lineCommands, ...patternCommands, ...fileCommands, ...settingCommands, silent].map((command) => {
  const [shortest = '', optional = ''] = command.name.split(/[[\]]/)
  return { command, shortest, full: shortest + optional }
})

/** Runs a line of Ex commands. Throws VimError. */
export async function runEx(editor: Editor, line: string): Promise<void> {
  for (let rest: string | void = line; rest && editor.exitCode === undefined;) {
    rest = await runFirst(editor, rest)
    editor.buffer.cursor = editor.inside(editor.buffer)
    await editor.context.work(0.01)
  }
}

function rejectCommand(name: string, line: string): never {
  const real = realCommand(name)
  return real ? notSimulated(`:${real}`) : fail(`E492: Not an editor command: ${line.trim()}`)
}

/** Runs the first command on the line, and returns the rest of the line. */
async function runFirst(editor: Editor, line: string): Promise<string | void> {
  const { buffer } = editor
  const { rows, rest } = readRange(editor, line.replace(/^[\s:]+/, ''))
  const [, name = '', tail = ''] = /^\s*([a-zA-Z]+|[!&<>=]|)(.*)$/s.exec(rest)!
  if (name === '' && /^($|["|])/.test(tail)) {
    if (rows.length > 0) {
      if (rows.at(-1)! < -1) fail('E16: Invalid range')
      buffer.marks.set("'", buffer.cursor)
      editor.moveTo(editor.startOfRow(rows.at(-1)!))
    }
    return tail.startsWith('|') ? tail.slice(1) : undefined
  }
  const { command, full } =
    commands.find((each) => name.startsWith(each.shortest) && each.full.startsWith(name)) ?? rejectCommand(name, line)
  if (rows.length > 0 && !command.range) fail('E481: No range allowed')
  const given = rows.length > 0 ? rows : command.range === 'all' ? [0, buffer.lastRow] : [buffer.row]
  if (given.some((row) => row < -1 || row > buffer.lastRow)) fail('E16: Invalid range')
  if (given[0]! > given.at(-1)!) fail('E493: Backwards range given')
  const [first, last] = [given[0]!, given.at(-1)!].map((row) => Math.max(row, command.zero ? -1 : 0))
  const bang = tail.startsWith('!') && full !== 'substitute' && full !== '!'
  let argument = tail.slice(Number(bang)).trimStart()
  let next: string | undefined
  if (
    command.takes !== 'rest' &&
    !(/^(read|write)$/.test(full) && (argument.startsWith('!') || (bang && full === 'read')))
  ) {
    const [, own = '', after] = /^((?:\\.|[^|"])*)(?:\|(.*))?/s.exec(argument)!
    argument = own.replace(/(?<!\\)\s+$/, '').replace(/\\([|"])/g, '$1')
    next = after
  }
  if (command.takes === 'none' && argument !== '') fail(`E488: Trailing characters: ${argument}`)
  const call = { editor, name: full, first: first!, last: last!, addresses: rows.length, bang, argument }
  return (await command.run(call)) ?? next
}
