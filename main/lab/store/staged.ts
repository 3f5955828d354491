import { lstatSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { removePathSync, renamePathSync } from '../../kernel/busy-files.node.ts'

/**
 * Creates or replaces a file or folder, which `write` makes at another path. After a kill, `target` is whole or
 * missing, and the next call removes the leftovers.
 */
export function writeStaged(target: string, write: (staging: string) => void): void {
  const beside = (suffix: string): string => join(dirname(target), `.orrery-${basename(target)}.${suffix}`)
  const [staging, replaced] = [beside('new'), beside('old')]
  removePathSync(staging)
  removePathSync(replaced)
  write(staging)
  if (lstatSync(target, { throwIfNoEntry: false })) renamePathSync(target, replaced)
  renamePathSync(staging, target)
  removePathSync(replaced)
}
