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

/**
 * Checks whether Git could take a folder for a repository's own, whatever its name: a bare repository, or the target of
 * a `.git` file. Git obeys such a folder's `config` too. The entries are those that Git's `is_git_directory` looks for.
 */
export function hasGitLayout(has: (name: string) => boolean): boolean {
  return has('HEAD') && (has('commondir') || (has('objects') && has('refs')))
}

/** Checks whether some file system opens the same entry under both names. */
export function isSameEntry(one: string, other: string): boolean {
  const folded = (name: string): string => name.replace(ignoredByMacOs, '').toUpperCase()
  return folded(one) === folded(other)
}
