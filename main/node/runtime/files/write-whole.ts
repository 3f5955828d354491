import { FileError } from '../../file-error.ts'
import type { FileSystem } from './file-system.ts'
import { inSharedFolder } from './shared-folder.ts'

/** Like `FileSystem.write`, but a failure also leaves no empty file where there was none. */
export function writeWhole(
  files: FileSystem,
  path: string,
  content: Uint8Array | string,
  options: { readonly mode?: number } = {},
): void {
  const isNew = !files.find(path, false)
  try {
    files.write(path, content, options)
  } catch (error) {
    if (error instanceof FileError && isNew && files.find(path, false)) files.remove(path)
    throw error
  }
}

/**
 * Puts a new file in the place of an old one, so that nothing is written through a link. A workspace file has no links,
 * and is overwritten in one step, so that a failed write does not lose it.
 */
export function replaceFile(
  files: FileSystem,
  path: string,
  content: Uint8Array,
  attributes: { readonly mode: number; readonly mtime: number },
): void {
  const existing = files.find(path, false)
  if (existing && existing.kind !== 'directory' && !inSharedFolder(existing)) files.remove(path)
  writeWhole(files, path, content, { mode: attributes.mode })
  files.change(path, attributes)
}
