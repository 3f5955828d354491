import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isBusy, removePathSync } from '../../kernel/busy-files.node.ts'

/** Shared, so that any number of labs need one exit listener. */
const remaining = new Set<string>()

/** Creates a private folder that is removed when the process exits, even through an uncaught error. */
export function createTemporaryFolder(prefix: string): string {
  const folder = mkdtempSync(join(tmpdir(), prefix))
  if (remaining.size === 0) process.on('exit', removeRemaining)
  remaining.add(folder)
  return folder
}

/** A folder that is in use is tried again at exit. */
export function removeTemporaryFolder(folder: string): void {
  try {
    removePathSync(folder)
  } catch (error) {
    if (isBusy(error)) return
    throw error
  }
  remaining.delete(folder)
  if (remaining.size === 0) process.off('exit', removeRemaining)
}

function removeRemaining(): void {
  for (const folder of remaining) removeTemporaryFolder(folder)
}
