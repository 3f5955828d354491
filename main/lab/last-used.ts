import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { updateSharedFile } from '../kernel/shared-file.node.ts'
import { labNameProblem } from './host/paths.ts'
import { readTextFile } from './host/read-text-file.ts'

/** The stored lab that a window showed last, if it still exists. */
export function lastUsedLab(home: string): string | undefined {
  try {
    const name = readTextFile(join(home, 'last-lab')).trim()
    return !labNameProblem(name) && existsSync(join(home, 'labs', name)) ? name : undefined
  } catch {
    return undefined
  }
}

export function recordLastUsedLab(home: string, name: string): void {
  try {
    if (lastUsedLab(home) !== name) updateSharedFile(join(home, 'last-lab'), () => `${name}\n`)
  } catch {
    // Only a convenience: the next start opens the default lab.
  }
}
