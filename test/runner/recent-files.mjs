import { execFileSync } from 'node:child_process'

const recentSeconds = 6 * 3600

/**
 * The uncommitted files, then the recently committed ones, newest first. Undefined without a git history. "Recent"
 * counts back from the last commit, so that a commit always gets the same answer.
 *
 * @param {string} root
 * @param {readonly string[]} pathspecs
 * @returns {{ commitCount: number, changed: string[] } | undefined}
 */
export function readHistory(root, pathspecs) {
  /** @type {(...args: string[]) => string} */
  const git = (...args) => execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe', maxBuffer: 2 ** 26 })
  /** @type {(...args: string[]) => string[]} */
  const paths = (...args) => git(...args, '-z', '--', ...pathspecs).split('\0')
  try {
    const since = Number(git('log', '-1', '--format=%ct')) - recentSeconds
    const changed = new Set([
      ...paths('diff', 'HEAD', '--name-only', '--no-renames'),
      ...paths('ls-files', '--others', '--exclude-standard'),
      ...paths('log', `--since=@${since}`, '--name-only', '--no-renames', '--format='),
    ])
    return { commitCount: Number(git('rev-list', '--count', 'HEAD')), changed: [...changed].filter(Boolean) }
  } catch {
    return undefined
  }
}
