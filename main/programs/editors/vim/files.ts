import { FileError } from '../../../node/file-error.ts'
import { decodeFile, encodeFile, plainFormat, type Encoding, type FileFormat, type LineEnding } from '../file-format.ts'
import { checkSize } from './buffer.ts'
import type { Editor } from './editor.ts'
import { fail } from './errors.ts'
import { setFiletype } from './filetype.ts'

export const splitLines = (text: string): string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'))
export const joinLines = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('')

export function pathOf({ context }: Editor, name: string): string {
  return context.path(name.replace(/^~(?=\/|$)/, () => context.env.get('HOME') ?? '/root'))
}

/** Reads a file. Returns undefined if it does not exist. */
export function readBytes(editor: Editor, name: string): Uint8Array | undefined {
  try {
    const bytes = editor.context.files.read(pathOf(editor, name))
    checkSize(bytes.length)
    return bytes
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    if (error.code === 'ENOENT') return undefined
    return fail(error.code === 'EISDIR' ? `"${name}" is a directory` : `"${name}" [${error.message}]`)
  }
}

function summary(name: string, notes: (string | false)[], format: FileFormat, lines: number, bytes: number): string {
  const all = [...notes, format.encoding !== 'utf-8' && 'converted', format.lineEnding !== 'unix' && format.lineEnding]
  const shown = all.map((note) => (note ? `[${note}]` : '')).join('')
  return `"${name}" ${shown}${shown && ' '}${lines}L, ${bytes}B`
}

/** Loads a file into the buffer. If it cannot be read, the buffer and file name stay unchanged. */
export async function openFile(editor: Editor, name: string, lineEnding?: LineEnding): Promise<void> {
  const { buffer, options, context } = editor
  const bytes = readBytes(editor, name)
  const { text, format } = bytes ? decodeFile(bytes, lineEnding) : { text: '', format: plainFormat }
  const lines = splitLines(text)
  const row = name === editor.file ? buffer.row : 0
  buffer.load(lines)
  editor.file = name
  editor.moveTo(editor.startOfRow(row))
  const endofline = text === '' || text.endsWith('\n')
  Object.assign(options, { fileencoding: format.encoding, bomb: format.bom, fileformat: format.lineEnding, endofline })
  const inode = context.files.find(pathOf(editor, name))
  options.readonly = editor.viewOnly || (inode !== undefined && !context.files.permits(inode, 2))
  const notes = [options.readonly && 'readonly', !endofline && 'noeol']
  editor.showMessage(bytes ? summary(name, notes, format, lines.length, bytes.length) : `"${name}" [New]`)
  if (editor.filetypes.detect) await setFiletype(editor, /\.ya?ml$/.test(name) ? 'yaml' : '')
}

export function writeFile(editor: Editor, name: string, first: number, last: number, append: boolean): void {
  const { buffer, options, context } = editor
  const lines = buffer.isEmpty ? [] : buffer.lines.slice(first, last + 1)
  const bare = last === buffer.lastRow && !options.endofline && !options.fixendofline
  const format = {
    encoding: options.fileencoding as Encoding,
    bom: options.bomb && !append,
    lineEnding: options.fileformat as LineEnding,
  }
  const bytes =
    encodeFile(bare ? lines.join('\n') : joinLines(lines), format) ??
    fail(`"${name}" E513: Write error, conversion failed (:set fenc=utf-8 to override)`)
  const path = pathOf(editor, name)
  const isNew = !context.files.exists(path)
  try {
    context.files.write(path, bytes, { append })
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    const full = error.code === 'ENOSPC'
    fail(`"${name}" ${full ? 'E514: Write error (file system full?)' : "E212: Can't open file for writing"}`)
  }
  editor.showMessage(
    `${summary(name, [isNew && 'New'], format, lines.length, bytes.length)} ${append ? 'appended' : 'written'}`,
  )
}
