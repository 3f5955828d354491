import { decodeFile } from '../file-format.ts'
import type { Editor } from './editor.ts'
import { fail, notSimulated, VimError } from './errors.ts'
import type { ExCall, ExCommand } from './ex-call.ts'
import { readBytes, splitLines } from './files.ts'
import { setFiletype } from './filetype.ts'
import { changedOptions, setOption } from './options.ts'

/** The Ex commands of a `.vimrc`. */

const nestingMax = 20

async function set({ editor, argument }: ExCall): Promise<void> {
  const { options } = editor
  if (argument === '') return editor.print(['--- Options ---', ...changedOptions(options)])
  const shown: string[] = []
  const format = (): string => `${options.fileformat} ${options.fileencoding} ${options.bomb}`
  for (const [word] of argument.matchAll(/(?:\\.|\S)+/g)) {
    const [formatBefore, filetype] = [format(), options.filetype]
    shown.push(setOption(options, word.replace(/\\(.)/g, '$1')) ?? '')
    if (format() !== formatBefore && editor.file !== '') editor.buffer.modified = true
    if (options.filetype !== filetype) await nested(editor, () => setFiletype(editor, options.filetype))
  }
  if (shown.join('') !== '') editor.showMessage(shown.join(''))
}

async function nested(editor: Editor, run: () => Promise<void>): Promise<void> {
  if (editor.nesting >= nestingMax) fail('E169: Command too recursive')
  editor.nesting++
  try {
    await run()
  } finally {
    editor.nesting--
  }
}

/** `:source`: runs every line of a file, then lists the errors. Returns whether the file exists. */
export async function source(editor: Editor, name: string): Promise<boolean> {
  const bytes = readBytes(editor, name)
  if (!bytes) return false
  if (editor.sourcing.has(name)) fail('E169: Command too recursive')
  const errors: string[] = []
  let blocks = 0
  editor.sourcing.add(name)
  for (const [at, line] of splitLines(decodeFile(bytes).text.replace(/\r\n?/g, '\n')).entries()) {
    // Vim script blocks are not simulated. Skip their bodies instead of running them unconditionally.
    const opens = /^\s*(if|while|for|try|fu(n(c(tion)?)?)?)\b/.test(line) && !/\|\s*end/.test(line)
    const skipped = blocks > 0
    blocks = Math.max(0, blocks + Number(opens) - Number(/^\s*end/.test(line)))
    try {
      if (!skipped) await (opens ? notSimulated('Vim script') : editor.ex(line))
    } catch (error) {
      if (!(error instanceof VimError)) throw error
      editor.recordLimit(error)
      errors.push(`line ${String(at + 1).padStart(4)}:`, error.message)
    }
  }
  editor.sourcing.delete(name)
  if (errors.length > 0) editor.print([`Error detected while processing ${name}:`, ...errors])
  return true
}

async function detectNow(editor: Editor): Promise<void> {
  if (editor.options.filetype === '' && /\.ya?ml$/.test(editor.file)) await setFiletype(editor, 'yaml')
}

async function syntax({ editor, argument }: ExCall): Promise<void> {
  if (!/^(on|enable|off)$/.test(argument)) notSimulated(`:syntax ${argument}`)
  editor.filetypes.syntax = argument !== 'off'
  if (argument === 'off') return
  editor.filetypes.detect = true
  await detectNow(editor)
}

async function filetype({ editor, argument }: ExCall): Promise<void> {
  const { filetypes } = editor
  const state = (on: boolean): string => (on ? 'ON' : 'OFF')
  if (argument === '')
    return editor.showMessage(
      `filetype detection:${state(filetypes.detect)}  plugin:${state(filetypes.plugin)}  indent:${state(filetypes.indent)}`,
    )
  const [, parts = '', how] =
    /^((?:(?:plugin|indent)\s+)*)(on|off|detect)$/.exec(argument) ?? fail(`E475: Invalid argument: ${argument}`)
  if (parts.includes('plugin')) filetypes.plugin = how !== 'off'
  if (parts.includes('indent')) filetypes.indent = how !== 'off'
  if (how !== 'off' || parts === '') filetypes.detect = how !== 'off'
  if (how === 'detect') await detectNow(editor)
}

function autocmd({ editor, argument, bang }: ExCall): void {
  if (bang && argument === '') return void (editor.yamlCommands.length = 0)
  const [, types = '', command = ''] = /^filetype\s+(\S+)\s+(.+)$/i.exec(argument) ?? []
  if (!/(^|,)(yaml|\*)(,|$)/.test(types)) notSimulated('An autocmd other than FileType yaml')
  editor.yamlCommands.push(command)
}

const help = [
  "Orrery's vim has no help pages. The vim page of the manual lists what it supports.",
  '  i  insert      Esc  back to Normal mode      u  undo      .  repeat',
  '  V  select lines; then > indents, y copies, d deletes; p pastes',
  '  :wq  save and leave      :q!  leave without saving',
]

export const settingCommands: readonly ExCommand[] = [
  { name: 'se[t]', run: set },
  { name: 'setl[ocal]', run: set },
  { name: 'sy[ntax]', run: syntax },
  { name: 'filet[ype]', run: filetype },
  { name: 'au[tocmd]', takes: 'rest', run: autocmd },
  {
    name: 'so[urce]',
    async run({ editor, argument }) {
      const name = argument === '%' ? editor.file : argument
      if (!(await source(editor, name))) fail(`E484: Can't open file ${name}`)
    },
  },
  { name: 'h[elp]', run: ({ editor }) => editor.print(help) },
]
