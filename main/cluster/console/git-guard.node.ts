/**
 * Git on the user's computer runs the commands that a repository's hooks and configuration name, even for
 * `git status`. So a lab can neither change a repository's own folder in the workspace, nor make one.
 */
import { lstatSync, readdirSync, realpathSync, type Stats } from 'node:fs'
import { basename, join } from 'node:path'
import { hasGitLayout, isGitPath, isSameEntry } from '../../kernel/git-folder.ts'
import { FileError } from '../../node/file-error.ts'
import type { SharedPath } from '../../node/runtime/files/shared-folder.ts'

const lstat = (path: string): Stats | undefined => lstatSync(path, { throwIfNoEntry: false })
const refusal = (name: string): FileError =>
  new FileError('EPERM', name, 'a lab cannot create or change a Git directory in the workspace')

/** With `added`, the answer is for the folder once it has that entry too. */
function isGitDirectory(folder: string, added = ''): boolean {
  return hasGitLayout((name) => isSameEntry(name, added) || lstat(join(folder, name)) !== undefined)
}

/** Throws if `path` is a Git directory, lies in one, or would complete one. Its parents must be real directories. */
export function checkOutsideGit(root: string, path: SharedPath): void {
  let real = root
  for (const name of path) {
    if (isGitPath(name) || isGitDirectory(real, name)) throw refusal(name)
    real = join(real, name)
    // On Windows, `.git` gets another short name if `GIT~1` is taken.
    const mayBeShort = name.includes('~') && lstat(real)?.isSymbolicLink() === false
    if (mayBeShort && isGitPath(basename(realpathSync.native(real)))) throw refusal(name)
  }
  if (lstat(real)?.isDirectory() && isGitDirectory(real)) throw refusal(basename(real))
}

/** Throws if removing `real` would remove a Git directory below it. */
export function checkNoGitBelow(real: string): void {
  const folders = lstatSync(real).isDirectory() ? [real] : []
  for (const folder of folders) {
    const names = readdirSync(folder)
    if (names.some(isGitPath) || isGitDirectory(folder)) throw refusal(basename(real))
    for (const name of names) if (lstat(join(folder, name))?.isDirectory()) folders.push(join(folder, name))
  }
}
