import { join } from 'node:path'
import { normalizePath, type Plugin } from 'vite'

const helperExport = 'export const __vitePreload ='

/** Sends every `import()` through `importSitePart`. Vite already wraps each in a helper that is told its files. */
export function waitingImports(root: string, place: 'page' | 'worker'): Plugin {
  const loader = normalizePath(join(root, 'preload/contract/site-files.ts'))
  // Vite's helper adds the style sheets, and needs a document.
  const load = place === 'page' ? '() => withLinks(load, paths, base)' : 'load'
  return {
    name: 'waiting-imports',
    config: () => ({
      build: {
        modulePreload: {
          polyfill: false,
          // Vite lists nothing for a chunk that imports no other.
          resolveDependencies: (file, files, { hostType }) => (hostType === 'js' && !files.length ? [file] : files),
        },
      },
    }),
    transform: {
      filter: { id: /vite\/preload-helper/ },
      handler(source) {
        if (!source.includes(helperExport)) this.error("Vite's preload helper has changed")
        return [
          `import { importSitePart } from ${JSON.stringify(loader)}`,
          place === 'page' ? source.replace(helperExport, 'const withLinks =') : '',
          `${helperExport} (load, paths, base) => importSitePart(${load}, paths ?? [], base)`,
        ].join(';\n')
      },
    },
  }
}
