import { posix } from 'node:path'
import { viewDeclarations } from '../../preload/contract/views.ts'
import { importsOf } from './layers.ts'

/** Lowest first. A view's folder needs a line only if a folder other than the shell imports it. */
const ordered: readonly string[] = [
  // Shared code.
  'format',
  'commands',
  'bridge',
  'design',
  'api',
  'stores',
  'components',
  'overview',
  // Features.
  'addons',
  'downloads',
  'help',
  'labs',
  'timeline',
  'lesson-text',
  'settings',
  'editor',
  'diagnosis',
  'api-server',
  'etcd',
  'scheduler',
  'controllers',
  'cloud',
  'nodes',
  'storage',
  'helm',
  'remote',
  'traffic',
  'network',
  'branch',
  'inspector',
  'objects',
  'map-canvas',
  'graph',
  'traces',
  'explain',
  'cluster-map',
  'terminal',
  'exam',
]

/** The folders of `renderer`, lowest first. Each may import only those before it. A subfolder counts as its parent. */
export const rendererLayers: readonly string[] = [
  ...ordered,
  ...viewDeclarations.map(({ folder }) => folder).filter((folder) => !ordered.includes(folder)),
  // The shell. Only the entry points, `main.ts` and `testing/main.ts`, are above it.
  'app',
  'testing',
]

const folderOf = (path: string): string | undefined => /^renderer\/([^/]+)\//.exec(path)?.[1]

/** One message for each import that breaks the order. Type-only and dynamic imports count too. */
export function rendererViolationsIn(file: string, text: string): string[] {
  const from = folderOf(file)
  if (from === undefined) return []
  if (!rendererLayers.includes(from))
    return [`${file}: add "${from}" to renderer-layers.ts, after every folder that it imports, or declare it as a view`]

  return importsOf(text).flatMap(({ line, imported }) => {
    if (!imported.startsWith('.')) return []
    const to = folderOf(posix.join(posix.dirname(file), imported))
    if (to === undefined || rendererLayers.indexOf(to) <= rendererLayers.indexOf(from)) return []
    if (to === 'testing' && file.endsWith('.test.ts')) return []
    return [
      `${file}:${line} imports "${imported}", but ${to}/ is above ${from}/. Move the shared code to a lower folder ` +
        '(state to stores/, UI to components/ or design/), or reorder rendererLayers if no other import then breaks.',
    ]
  })
}
