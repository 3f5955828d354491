import { FileError } from '../../file-error.ts'
import type { FileSystem } from './file-system.ts'
import { joinPath } from './path.ts'

/**
 * Gives a directory and all in it to a user, like `find -exec chown`: it continues after a failure. `applies` selects
 * files by their owner. Returns the failures.
 */
export function changeOwners(
  files: FileSystem,
  directory: string,
  uid: number,
  applies = (owner: number): boolean => owner !== uid,
): FileError[] {
  const failures: FileError[] = []
  const pending = files.exists(directory) ? [files.realPath(directory)] : []
  for (const path of pending) {
    try {
      const inode = files.get(path, false)
      if (inode.kind === 'directory') for (const name of files.list(path)) pending.push(joinPath(path, name))
      if (inode.kind !== 'link' && applies(inode.uid)) files.change(path, { uid })
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      failures.push(error)
    }
  }
  return failures
}
