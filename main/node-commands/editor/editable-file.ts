import {
  editableText,
  NotEditableError,
  requireEditableSize,
  requireUnchanged,
  type EditableText,
} from '../../api/machinery/codec/editable-text.ts'
import { FileError } from '../../node/file-error.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import { directoryName } from '../../node/runtime/files/path.ts'

/** Tells the errors of this module, whose message says what is wrong with the file, from a bug. */
export const isFileProblem = (error: unknown): error is Error =>
  error instanceof FileError || error instanceof NotEditableError

/** Reads a node's file for the window's editor. Returns undefined if it does not exist. */
export function readEditable(files: FileSystem, path: string): EditableText | undefined {
  const inode = files.find(path)
  if (!inode) return undefined
  if (inode.kind !== 'file' || /^\/(?:proc|dev|sys)\//.test(files.realPath(path)))
    throw new NotEditableError('not a regular file')
  if (inode.program !== undefined) throw new NotEditableError('a program, not a text file')
  requireEditableSize(inode.size)
  return editableText(files.read(path))
}

/** Writes in place, so that the file keeps its mode, owner and hard links. Creates missing folders. */
export function writeEditable(files: FileSystem, path: string, text: string, base: string): void {
  const existing = readEditable(files, path)
  requireUnchanged(existing, base, text)
  const bytes = (existing ?? editableText(new Uint8Array(0))).encode(text)
  files.makeDirectory(directoryName(path), { parents: true })
  files.write(path, bytes)
}
