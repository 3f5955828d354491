import { filterThrough, runChild } from '../child-shell.ts'
import { decodeFile, type LineEnding } from '../file-format.ts'
import type { Editor } from './editor.ts'
import { fail, notSimulated } from './errors.ts'
import type { ExCall, ExCommand } from './ex-call.ts'
import { joinLines, openFile, pathOf, readBytes, splitLines, writeFile } from './files.ts'
import { putLines } from './put.ts'

/** Ex commands for reading and writing files, running external programs and quitting. */

/** Expands `%` to the current file name. */
function expand({ file }: Editor, text: string): string {
  return text.replace(/\\?%/g, (found) => (found === '%' ? file || fail('E499: Empty file name for %') : '%'))
}

const fileName = (editor: Editor, text: string): string => expand(editor, text).replaceAll('\\ ', ' ')

function checkSaved({ editor, bang }: ExCall): void {
  if (editor.buffer.modified && !bang) fail('E37: No write since last change (add ! to override)')
}

async function write({ editor, first, last, bang, argument }: ExCall): Promise<void> {
  const { buffer, options } = editor
  if (argument.startsWith('!')) {
    const text = joinLines(buffer.lines.slice(first, last + 1))
    return editor.print(splitLines(await filterThrough(editor.context, expand(editor, argument.slice(1)), text)))
  }
  if (argument.startsWith('++')) notSimulated(`:write ${argument}`)
  const append = argument.startsWith('>>')
  const name = fileName(editor, argument.replace(/^>>\s*/, '')) || editor.file || fail('E32: No file name')
  const own = editor.file !== '' && pathOf(editor, name) === pathOf(editor, editor.file)
  const whole = first === 0 && last === buffer.lastRow && !append
  if (!bang && own && options.readonly) fail("E45: 'readonly' option is set (add ! to override)")
  if (!bang && own && !whole && !append) fail('E140: Use ! to write partial buffer')
  if (!bang && !own && !append && editor.context.files.exists(pathOf(editor, name)))
    fail('E13: File exists (add ! to override)')
  writeFile(editor, name, first, last, append)
  if (!whole || !(own || editor.file === '')) return
  editor.file ||= name
  buffer.modified = options.readonly = false
}

function quit(call: ExCall): void {
  const { editor, name, bang } = call
  const left = editor.files.length - 1 - editor.fileIndex
  if (left > 0 && !bang && !name.endsWith('all') && !editor.warnedOfFiles) {
    editor.warnedOfFiles = true
    fail(`E173: ${left} more file${left === 1 ? '' : 's'} to edit`)
  }
  editor.exitCode = 0
}

async function writeAndQuit(call: ExCall): Promise<void> {
  if (call.name === 'wq' || call.editor.buffer.modified || call.argument !== '') await write(call)
  quit(call)
}

function edit(call: ExCall): Promise<void> {
  const { editor } = call
  checkSaved(call)
  const [, lineEnding, name = ''] = /^(?:\+\+(?:ff|fileformat)=(unix|dos|mac)\s*)?(.*)$/s.exec(call.argument)!
  if (name.startsWith('+')) notSimulated(`:edit ${name}`)
  return openFile(editor, fileName(editor, name) || editor.file || fail('E32: No file name'), lineEnding as LineEnding)
}

async function nextFile(call: ExCall, step: number): Promise<void> {
  const { editor } = call
  checkSaved(call)
  const edge = step > 0 ? 'E165: Cannot go beyond last file' : 'E164: Cannot go before first file'
  await openFile(editor, editor.files[editor.fileIndex + step] ?? fail(edge))
  editor.fileIndex += step
}

async function read({ editor, last, bang, argument }: ExCall): Promise<void> {
  if (bang || argument.startsWith('!')) {
    const command = expand(editor, bang ? argument : argument.slice(1))
    const lines = splitLines(await filterThrough(editor.context, command, ''))
    if (lines.length === 0) return
    putLines(editor, last + 1, lines)
    return editor.moveTo(editor.startOfRow(last + lines.length))
  }
  const name = fileName(editor, argument) || editor.file || fail('E32: No file name')
  const bytes = readBytes(editor, name) ?? fail(`E484: Can't open file ${name}`)
  putLines(editor, last + 1, splitLines(decodeFile(bytes).text))
}

/** Leaves the full-screen display while `run` uses the terminal. */
async function outside({ screen }: Editor, run: () => Promise<unknown>): Promise<void> {
  await screen.close()
  await run()
  await screen.open()
}

async function shellCommand({ editor, first, last, addresses, argument }: ExCall): Promise<void> {
  const { buffer, context } = editor
  const command = expand(editor, argument)
  if (addresses > 0) {
    const output = await filterThrough(context, command, joinLines(buffer.lines.slice(first, last + 1)))
    buffer.replace(first, last - first + 1, splitLines(output))
    editor.report(last - first + 1, 'lines filtered')
    return editor.moveTo(editor.startOfRow(first))
  }
  await outside(editor, async () => {
    const code = await runChild(context, command)
    await context.stdout.write(`${code ? `\nshell returned ${code}\n` : ''}\nPress ENTER or type command to continue`)
    context.terminal!.raw = true
    await editor.input.acknowledge()
  })
}

function describeFile({ editor, argument }: ExCall): void {
  const { buffer } = editor
  if (argument !== '') editor.file = fileName(editor, argument)
  const { length } = buffer.lines
  const place = `${length} line${length === 1 ? '' : 's'} --${Math.floor(((buffer.row + 1) * 100) / length)}%--`
  editor.showMessage(`"${editor.file || '[No Name]'}" ${buffer.modified ? '[Modified] ' : ''}${place}`)
}

const each = (names: string, command: Omit<ExCommand, 'name'>): ExCommand[] =>
  names.split(' ').map((name) => ({ name, ...command }))

export const fileCommands: readonly ExCommand[] = [
  ...each('w[rite] wa[ll]', { range: 'all', run: write }),
  { name: 'up[date]', range: 'all', run: (call) => (call.editor.buffer.modified ? write(call) : undefined) },
  ...each('wq wqa[ll] x[it] xa[ll] exi[t]', { range: 'all', run: writeAndQuit }),
  {
    name: 'sav[eas]',
    range: 'all',
    async run(call) {
      await write({ ...call, argument: call.argument || fail('E471: Argument required') })
      call.editor.file = fileName(call.editor, call.argument)
      call.editor.buffer.modified = false
    },
  },
  ...each('q[uit] qa[ll] quita[ll]', {
    takes: 'none',
    run(call) {
      checkSaved(call)
      quit(call)
    },
  }),
  { name: 'cq[uit]', takes: 'none', run: ({ editor }) => void (editor.exitCode = 1) },
  { name: 'e[dit]', run: edit },
  { name: 'n[ext]', takes: 'none', run: (call) => nextFile(call, 1) },
  ...each('N[ext] prev[ious]', { takes: 'none', run: (call) => nextFile(call, -1) }),
  { name: 'wn[ext]', range: 'all', takes: 'none', run: (call) => write(call).then(() => nextFile(call, 1)) },
  { name: 'r[ead]', range: 'line', zero: true, run: read },
  { name: 'f[ile]', run: describeFile },
  { name: '!', range: 'line', takes: 'rest', run: shellCommand },
  {
    name: 'sh[ell]',
    takes: 'none',
    run: ({ editor }) => outside(editor, () => runChild(editor.context, 'exec "${SHELL:-sh}"')),
  },
  ...each('st[op] sus[pend]', { takes: 'none', run: ({ editor }) => outside(editor, () => editor.context.suspend()) }),
]
