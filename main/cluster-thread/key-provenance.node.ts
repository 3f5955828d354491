/**
 * Records which keys and tokens only one lab knows, by their fingerprints. A lab lists those that it generated from the
 * host's entropy. Anything else may be known to others: it was typed in, follows from a seed, or came from another lab.
 */
import { appendFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { removePathSync } from '../kernel/busy-files.node.ts'
import { readSharedFile, updateSharedFile } from '../kernel/shared-file.node.ts'

const generatedPath = (folder: string): string => join(folder, 'generated-keys')
/** Shared by all labs, because a running branch has its own copy of its original's list. */
const copiedPath = (home: string): string => join(home, 'copied-keys')
const textOf = (path: string): string => readSharedFile(path)?.toString() ?? ''

export function recordGenerated(folder: string, fingerprint: string): void {
  try {
    // The line starts with its break, so that a torn write spoils no other line.
    appendFileSync(generatedPath(folder), `\n${fingerprint}`, { mode: 0o600 })
  } catch {
    // On a full disk, the lab goes on, and its port refuses this key.
  }
}

/** Whether the lab generated one of these, and it has not left since. False if a list cannot be read. */
export function isAnyPrivate(home: string, folder: string, fingerprints: readonly string[]): boolean {
  try {
    const [generated, copied] = [textOf(generatedPath(folder)), textOf(copiedPath(home))]
    return fingerprints.some((each) => generated.includes(each) && !copied.includes(each))
  } catch {
    return false
  }
}

/**
 * Records that a lab's keys and tokens have left it, so that its port refuses them. Call after the lab's files were
 * captured for an export or a copy, and before anyone can use the result. The default `home` is a stored lab's.
 */
export function markKeysCopied(folder: string, home = dirname(dirname(folder))): void {
  const generated = textOf(generatedPath(folder))
  if (generated === '') return
  updateSharedFile(copiedPath(home), ({ bytes }) =>
    [...new Set(`${bytes?.toString() ?? ''}${generated}`.split('\n'))].join('\n'),
  )
  removePathSync(generatedPath(folder))
}

/** Gives a branch its original's list. The branch is no copy until it is kept, or shown to someone else. */
export function inheritProvenance(from: string, to: string): void {
  const generated = textOf(generatedPath(from))
  if (generated !== '') updateSharedFile(generatedPath(to), () => generated)
}
