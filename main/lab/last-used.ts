import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { labNameProblem } from './host/paths.ts'
import { writePrivate } from './store/lab-file.ts'

/** The stored lab that a window showed last, if it still exists. */
export function lastUsedLab(home: string): string | undefined {
  try {
    const name = readFileSync(join(home, 'last-lab'), 'utf8').trim()
    return !labNameProblem(name) && existsSync(join(home, 'labs', name)) ? name : undefined
  } catch {
    return undefined
  }
}

export function recordLastUsedLab(home: string, name: string): void {
  try {
    if (lastUsedLab(home) !== name) writePrivate(join(home, 'last-lab'), `${name}\n`)
  } catch {
    // Only a convenience: the next start opens the default lab.
  }
}
