import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { rotationFile } from './rotation.mjs'

/**
 * @typedef {object} Change
 * @property {string[]} files Those that were added, edited or deleted, committed or not.
 * @property {boolean} changesLinters Whether a linter's rules or version differ, so that any file may fail them.
 */

/** @type {(lock: string) => string} */
const linterVersions = (lock) =>
  Object.entries(JSON.parse(lock).packages)
    .filter(([path]) => /eslint|prettier|\/typescript$/.test(path))
    .map(([path, { version }]) => `${path}@${version}`)
    .join()

/**
 * The work since the rotation's number last advanced. No branch or date takes part, so every full clone agrees.
 *
 * @param {string} root
 * @returns {Change | undefined} Undefined if the history does not reach that far.
 */
export function readChange(root) {
  /** @type {(...args: string[]) => string} */
  const git = (...args) => execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe', maxBuffer: 2 ** 26 })
  try {
    const isAdvancing = git('status', '--porcelain', '--', rotationFile) !== ''
    const base = isAdvancing ? 'HEAD' : `${git('log', '-1', '--format=%H', '--', rotationFile).trim()}^`
    const files = [
      ...git('diff', '-z', '--name-only', '--no-renames', base, '--').split('\0'),
      ...git('ls-files', '-z', '--others', '--exclude-standard').split('\0'),
    ].filter(Boolean)
    const locks = [git('show', `${base}:package-lock.json`), readFileSync(join(root, 'package-lock.json'), 'utf8')]
    const [before, now] = locks.map(linterVersions)
    return {
      files,
      changesLinters: before !== now || files.some((file) => /^(eslint\.config\.|\.prettier)/.test(file)),
    }
  } catch {
    return undefined
  }
}

/**
 * The arguments for each run of a linter that reads one file at a time, for which unchanged files still pass.
 *
 * @param {string} root
 * @param {Change | undefined} change
 * @param {RegExp} pattern The files that the linter reads.
 * @param {string} everything The linter's argument for all of them.
 * @returns {string[][]}
 */
export function lintBatches(root, change, pattern, everything) {
  if (!change || change.changesLinters) return [[everything]]
  const files = change.files.filter((file) => pattern.test(file) && existsSync(join(root, file)))
  // Windows limits a command line to 32,767 characters.
  const size = 300
  return Array.from({ length: Math.ceil(files.length / size) }, (_, index) =>
    files.slice(index * size, (index + 1) * size),
  )
}
