import { randomUUID } from 'node:crypto'
import * as fs from 'node:fs'
import { dirname, resolve } from 'node:path'
import { renamePathSync } from './busy-files.node.ts'

/** What follows a file's name in the name of its temporary file. */
export const temporarySuffix = /^\.[\da-f-]{36}\.tmp$/

export interface ReplaceOptions {
  /** Makes the new content survive a power failure. */
  readonly flush?: boolean
  /** Whose mode and owner the file gets. Without it, only the user can read the file. */
  readonly like?: fs.Stats
  /** Runs just before the file is replaced, and can prevent that by throwing. */
  readonly check?: () => void
}

/** Replaces a file atomically: a reader finds the old content or the new. A symbolic link is replaced, not followed. */
export function replaceFile(path: string, content: string | Uint8Array, options: ReplaceOptions = {}): void {
  const { flush = false, like, check } = options
  const temporary = `${path}.${randomUUID()}.tmp`
  try {
    fs.writeFileSync(temporary, content, { flag: 'wx', mode: 0o600, flush })
    if (like) {
      // Under sudo, the file must still belong to its user.
      if (process.getuid?.() === 0) fs.chownSync(temporary, like.uid, like.gid)
      fs.chmodSync(temporary, like.mode & 0o777)
    }
    check?.()
    renamePathSync(temporary, path)
  } catch (error) {
    if (fs.existsSync(temporary)) fs.rmSync(temporary, { force: true })
    throw error
  }
  if (flush) syncDirectorySync(dirname(path))
}

/** Like realpath, but the last target need not exist yet. */
export function followLinks(path: string): string {
  // Throws for a loop of links.
  if (fs.statSync(path, { throwIfNoEntry: false })) return fs.realpathSync.native(path)
  if (!fs.lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink()) return path
  return followLinks(resolve(fs.realpathSync(dirname(path)), fs.readlinkSync(path)))
}

export function syncDirectorySync(directory: string): void {
  if (process.platform === 'win32') return
  const descriptor = fs.openSync(directory, 'r')
  try {
    fs.fsyncSync(descriptor)
  } finally {
    fs.closeSync(descriptor)
  }
}
