import { execFileSync } from 'node:child_process'

const lessonsFolder = 'resources/lessons'
/** Every lesson's checks use these shell helpers. */
const sharedFiles = [`${lessonsFolder}/lesson.sh`, `${lessonsFolder}/findings.sh`]
const recentSeconds = 6 * 3600
export const shareCount = 16

export interface History {
  readonly commitCount: number
  /** Paths under the lessons folder that are uncommitted or recently committed. */
  readonly changed: readonly string[]
}

/** The changed lessons, and a share of the others that moves on with each commit. Without a history, all of them. */
export function sampleLessons(ids: readonly string[], history: History | undefined): string[] {
  if (!history || sharedFiles.some((file) => history.changed.includes(file))) return [...ids]
  return ids.filter(
    (id, index) =>
      (index + history.commitCount) % shareCount === 0 ||
      history.changed.some((path) => path.startsWith(`${lessonsFolder}/${id}/`)),
  )
}

/** "Recent" counts back from the last commit, not from now, so that a commit always gets the same sample. */
export function readHistory(root: string): History | undefined {
  const git = (...args: string[]) => execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' })
  const paths = (...args: string[]) => git(...args, '-z', '--', lessonsFolder).split('\0')
  try {
    const since = Number(git('log', '-1', '--format=%ct')) - recentSeconds
    const changed = [
      ...paths('log', `--since=@${since}`, '--name-only', '--no-renames', '--format='),
      ...paths('diff', 'HEAD', '--name-only', '--no-renames'),
      ...paths('ls-files', '--others'),
    ]
    return { commitCount: Number(git('rev-list', '--count', 'HEAD')), changed: changed.filter(Boolean) }
  } catch {
    return undefined
  }
}
