import type { Plugin } from 'vite'

/** Files that end in `.node.ts` serve only the host's kubectl. */
const dynamicImport = /\bimport\(('[^']+(?<!\.node)\.ts')\)/g

/**
 * Makes kubectl's dynamic imports static. On a node they must resolve within one event (see `cli/kubectl/whole.ts`), or
 * a run cannot be replayed. A browser resolves `import()` in a later task, even if the module is loaded.
 */
export function staticImports(): Plugin {
  return {
    name: 'static-imports',
    enforce: 'pre',
    transform: {
      filter: { id: /\/main\/cli\/(kubectl|common)\/.*\.ts$/, code: 'import(' },
      handler(source) {
        const paths: string[] = []
        const code = source.replace(
          dynamicImport,
          (_, path: string) => `Promise.resolve(imported${paths.push(path) - 1})`,
        )
        return [code, ...paths.map((path, index) => `import * as imported${index} from ${path}`)].join('\n')
      },
    },
  }
}
