import { randomUUID } from 'node:crypto'
import { access, constants, open, realpath, rm, stat } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { renamePath } from '../../kernel/busy-files.node.ts'
import { syncDirectory } from '../../kernel/disk.node.ts'
import { fileErrorReason } from '../errors/file-error.ts'

export interface SaveOptions {
  /** Only the user may read the file. Otherwise, a file that is replaced keeps its permissions. */
  readonly isPrivate: boolean
  readonly signal?: AbortSignal | undefined
  /** Gets the path of the unfinished file before it exists, so that it can be removed after a crash. */
  readonly onPartial?: (path: string) => Promise<void>
}

/** Writes a file where the user asked for it: all of it, or nothing. A failure to write names the file and its cause. */
export async function saveFile(
  path: string,
  content: Uint8Array | string | AsyncIterable<Uint8Array>,
  { isPrivate, signal, onPartial }: SaveOptions,
): Promise<void> {
  const failed = (cause: unknown): never => {
    throw new Error(`cannot write ${path}: ${fileErrorReason(cause)}`, { cause })
  }
  const { target, mode } = await destination(path).catch(failed)
  const partial = join(dirname(target), `.${randomUUID()}.partial`)
  await onPartial?.(partial)
  const file = await open(partial, 'wx', isPrivate ? 0o600 : 0o666).catch(failed)
  try {
    // Some file systems, such as FAT, have no permissions to set.
    if (mode !== undefined && !isPrivate) await file.chmod(mode).catch(() => {})
    for await (const part of typeof content === 'string' || content instanceof Uint8Array ? [content] : content)
      await file.writeFile(part).catch(failed)
    await file.datasync().catch(failed)
    await file.close().catch(failed)
    signal?.throwIfAborted()
    await renamePath(partial, target).catch(failed)
  } finally {
    await file.close().catch(() => {})
    await rm(partial, { force: true })
  }
  // The file is in place, and not every file system can flush a folder.
  await syncDirectory(dirname(target)).catch(() => {})
}

/** A rename would replace a link, a device or a read-only file, none of which an ordinary write does. */
async function destination(path: string): Promise<{ readonly target: string; readonly mode?: number }> {
  const existing = await stat(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error
  })
  if (!existing) return { target: resolve(path) }
  if (!existing.isFile()) throw new Error(existing.isDirectory() ? 'it is a folder' : 'it is not a regular file')
  await access(path, constants.W_OK)
  return { target: await realpath(path), mode: existing.mode & 0o777 }
}
