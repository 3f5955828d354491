/** The code points that HFS+ leaves out when it compares names. */
const ignoredByMacOs = /[\u200c-\u200f\u202a-\u202e\u206a-\u206f\ufeff]/g
/** Windows drops trailing dots and spaces, reads what follows a colon as a stream, and has the short name `GIT~1`. */
const gitName = /(?:^|[/\\])(?:\.git|git~1)[. ]*(?:$|[:/\\])/i

/**
 * Checks whether some file system opens `.git` under this name, or under one component of this path. The spellings are
 * those of Git's `is_hfs_dotgit` and `is_ntfs_dotgit`. They count on every platform, because folders get copied.
 */
export function isGitPath(path: string): boolean {
  return gitName.test(path.replace(ignoredByMacOs, ''))
}
