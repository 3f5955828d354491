import { realpathSync } from 'node:fs'
import { join } from 'node:path'
import { normalizePath, type Rolldown } from 'vite'

/** Modules by their paths in the repository, under the name of the chunk that holds them and what they import. */
export type StartupParts = Readonly<Record<string, readonly string[]>>

export const moduleIds = (root: string, paths: readonly string[]): Set<string> =>
  new Set(paths.map((path) => normalizePath(realpathSync(join(root, path)))))

/**
 * Gathers what the guide's start loads into a few chunks, since hundreds of requests are slow. A module goes to the
 * first part that imports it, so no chunk imports a later one.
 */
export function startupChunks(root: string, parts: StartupParts): Rolldown.CodeSplittingGroup[] {
  return Object.entries(parts).map(([name, paths]) => {
    const ids = moduleIds(root, paths)
    return { name: `start-${name}`, test: (id) => ids.has(normalizePath(id)) }
  })
}
