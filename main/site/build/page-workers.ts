import { dirname, join } from 'node:path'
import { normalizePath, type Plugin, type Rolldown } from 'vite'
import { moduleIds, type StartupParts } from './startup-chunks.ts'

const workerAddress = /new URL\('([^']+\.worker\.ts)', import\.meta\.url\)/g

function reachedFrom(starts: Iterable<string>, importsOf: (id: string) => readonly string[] | undefined): Set<string> {
  const reached = new Set(starts)
  for (const id of reached) for (const next of importsOf(id) ?? []) reached.add(next)
  return reached
}

/**
 * Builds the window's workers from the page's own chunks. Vite would bundle each apart, and a visitor would load the
 * kinds and the rules of Problems again for each. A worker cannot run the page's code, so `groups` gathers each part
 * into two chunks: what a worker imports too, and the rest.
 */
export function pageWorkers(
  root: string,
  parts: StartupParts,
): { plugin: Plugin; groups: Rolldown.CodeSplittingGroup[] } {
  const workers = new Set<string>()
  let ofWorkers = new Set<string>()
  const ofPart = new Map<string, Set<string>>()
  const groups = Object.keys(parts).flatMap((name): Rolldown.CodeSplittingGroup[] => [
    { name: `start-${name}-shared`, test: (id) => ofPart.get(name)!.has(id) && ofWorkers.has(id) },
    { name: `start-${name}`, test: (id) => ofPart.get(name)!.has(id) },
  ])
  const plugin: Plugin = {
    name: 'page-workers',
    enforce: 'pre',
    transform: {
      filter: { code: '.worker.ts' },
      handler(source, importer) {
        return source.replace(workerAddress, (_, path: string) => {
          const id = normalizePath(join(dirname(importer), path))
          workers.add(id)
          return `import.meta.ROLLUP_FILE_URL_${this.emitFile({ type: 'chunk', id })}`
        })
      },
    },
    buildEnd() {
      const importsOf = (id: string): string[] | undefined => this.getModuleInfo(id)?.importedIds
      ofWorkers = reachedFrom(workers, importsOf)
      for (const [name, paths] of Object.entries(parts))
        ofPart.set(name, reachedFrom(moduleIds(root, paths), importsOf))
    },
    generateBundle(_, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
      const loaded = reachedFrom(
        chunks.filter((chunk) => chunk.moduleIds.some((id) => workers.has(id))).map(({ fileName }) => fileName),
        (name) => chunks.find(({ fileName }) => fileName === name)?.imports,
      )
      const stray = chunks
        .flatMap((chunk) => (loaded.has(chunk.fileName) ? chunk.moduleIds : []))
        .find((id) => id.includes('/renderer/') && !ofWorkers.has(id))
      if (stray) this.error(`A worker would load ${stray}, which may need a document`)
    },
  }
  return { plugin, groups }
}
