import { scanArguments, type Argument, refusal } from '../lib/option-scan.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { nameOf } from '../lib/text-input.ts'
import { Keyboard } from './keyboard.ts'
import { Screen } from './screen.ts'
import { draw } from './vim/display.ts'
import { Editor } from './vim/editor.ts'
import { HangUp, VimError } from './vim/errors.ts'
import { source } from './vim/ex-settings.ts'
import { runEx } from './vim/ex.ts'
import { openFile, pathOf } from './vim/files.ts'
import { Input } from './vim/input.ts'
import { normalCommand } from './vim/normal.ts'
import { vimVersion, viOptions } from './options.ts'

const usage = `${vimVersion}

Usage: vim [arguments] [file ..]       edit specified file(s)

Arguments:
   --                   Only file names after this
   -R                   Readonly mode (like "view")
   -u <vimrc>           Use <vimrc> instead of ~/.vimrc; NONE for no file
   --clean              Ignore ~/.vimrc, use vim's defaults
   -n                   No swap file (there never is one)
   +                    Start at end of file
   +<lnum>              Start at line <lnum>
   +/<pattern>          Start at the first match
   --cmd <command>      Execute <command> before loading any vimrc file
   -c <command>         Execute <command> after loading the first file
   -h  or  --help       Print Help (this message) and exit
   --version            Print version information and exit
`

interface Arguments {
  files: string[]
  before: string[]
  after: string[]
  vimrc?: string
  readOnly: boolean
}

function parseArguments(context: ProcessContext, found: readonly Argument[]): Arguments {
  const parsed: Arguments = { files: [], before: [], after: [], readOnly: false }
  for (const word of found) {
    if (typeof word !== 'string') {
      const { key } = word.option
      if (key === 'R') parsed.readOnly = true
      else if (key === 'u' || key === 'clean') parsed.vimrc = word.values[0] ?? 'DEFAULTS'
      else parsed[key === 'c' ? 'after' : 'before'].push(...word.values)
    } else if (word === '-') throw refusal(context, 'reading standard input')
    else if (word.startsWith('+')) parsed.after.push(word.replace(/^\+\//, '$;/').replace(/^\+/, '') || '$')
    else parsed.files.push(word)
  }
  return parsed
}

/** Loads the startup configuration. As on Debian, vim's defaults apply only if the user has no `.vimrc`. */
async function configure(editor: Editor, vimrc: string | undefined): Promise<void> {
  if (vimrc === 'NONE' || vimrc === 'NORC') return
  if (vimrc !== undefined && vimrc !== 'DEFAULTS') return editor.ex(`source ${vimrc}`)
  for (const name of vimrc ? [] : ['~/.vimrc', '~/.vim/vimrc']) if (await source(editor, pathOf(editor, name))) return
  Object.assign(editor.options, { scrolloff: 5, incsearch: true, showcmd: true, nrformats: 'bin,hex' })
  // Like vim-tiny and BusyBox, `vi` does not indent as you type.
  Object.assign(editor.filetypes, { detect: true, plugin: true, syntax: true, indent: nameOf(editor.context) !== 'vi' })
}

async function start(editor: Editor, { files, before, after, vimrc }: Arguments): Promise<void> {
  const ex = (line: string) => (): Promise<void> => editor.ex(line)
  const open = async (): Promise<void> => (files[0] ? openFile(editor, files[0]) : undefined)
  for (const step of [...before.map(ex), () => configure(editor, vimrc), open, ...after.map(ex)]) {
    try {
      await step()
    } catch (error) {
      if (!(error instanceof VimError)) throw error
      editor.recordLimit(error)
      editor.showMessage(error.message, true)
    }
  }
}

/** vim, vi and view. */
export const vi: Program = async (context) => {
  const { terminal } = context
  const found = await scanArguments(context, viOptions)
  const keys = found.map((word) => typeof word !== 'string' && word.option.key)
  if (keys.includes('h') || keys.includes('version')) {
    await context.stdout.write(keys.includes('h') ? usage : `${vimVersion}\n`)
    return 0
  }
  const parsed = parseArguments(context, found)
  if (!terminal || !context.descriptors[0]?.terminal) {
    await context.stderr.write(`${nameOf(context)}: input is not from a terminal\n`)
    return 1
  }
  const screen = new Screen(context, terminal, { bracketedPaste: true })
  const redraw = async (): Promise<void> => (screen.isOpen ? draw(editor) : undefined)
  const input = new Input(context, new Keyboard(terminal, context), redraw)
  const editor: Editor = new Editor(context, input, screen, { ex: runEx, normal: normalCommand })
  editor.files = parsed.files
  editor.viewOnly = editor.options.readonly = parsed.readOnly || nameOf(context) === 'view'
  await screen.open()
  context.onSignal('WINCH', () => void (screen.isOpen && screen.clear().then(redraw)))
  try {
    await start(editor, parsed)
    while (editor.exitCode === undefined) {
      if (editor.output.length > 0 && input.interactive) {
        await input.acknowledge()
        editor.output = []
      }
      await editor.normal()
    }
  } catch (error) {
    if (!(error instanceof HangUp)) throw error
  } finally {
    await screen.close()
  }
  return editor.exitCode ?? 1
}
