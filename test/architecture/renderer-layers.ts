import { posix } from 'node:path'
import { viewDeclarations } from '../../preload/contract/views.ts'
import { importsOf } from './layers.ts'

/** Lowest first. A view's folder needs a line only if a folder other than the shell imports it. */
const ordered: readonly string[] = [
  // Shared code.
  'shared/format',
  'shared/search',
  'shared/commands',
  'shared/bridge',
  'shared/design',
  'shared/api',
  'shared/stores',
  'shared/components',
  'dashboards/charts',
  'dashboards/picture',
  'dashboards/now',
  // Features.
  'dashboards/debugger',
  'shell/addons',
  'shell/assistant',
  'shell/downloads',
  'shell/glossary',
  'shell/help',
  'shell/files',
  'shell/menu',
  'shell/labs',
  'shell/timeline',
  'shell/lately',
  'learning/lesson-text',
  'shell/settings',
  'objects/editor',
  'objects/relations',
  'objects/diagnosis',
  'shell/story',
  'objects/parts',
  'dashboards/health',
  'dashboards/frame',
  'dashboards/api-server',
  'dashboards/etcd',
  'dashboards/scheduler',
  'dashboards/controllers',
  'dashboards/cloud',
  'dashboards/node',
  'dashboards/kubelet',
  'dashboards/kube-proxy',
  'dashboards/storage',
  'dashboards/devices',
  'objects/helm',
  'shell/remote',
  'experiments/traffic',
  'dashboards/network',
  'experiments/branch',
  'objects/candidates',
  'objects/answers',
  'objects/life',
  'objects/pictures',
  'objects/inspector',
  'objects/field-reference',
  'objects/list',
  'map/canvas',
  'map/closer',
  'map/traces',
  'map/share',
  'map/story',
  'map/calls',
  'map/application',
  'map/cluster-map',
  'shell/file-review',
  'shell/terminal',
  'learning/exam',
  'learning/cards',
  'learning/quiz',
  'learning/exercises',
  'learning/example',
]

/** The folders in `renderer`'s groups, lowest first. Each imports only earlier ones. A subfolder counts as its parent. */
export const rendererLayers: readonly string[] = [
  ...ordered,
  ...viewDeclarations.map(({ folder }) => folder).filter((folder) => !ordered.includes(folder)),
  // The shell. Only the entry points are above it.
  'shell/app',
  'site',
  'testing',
]

export const folderOf = (path: string): string | undefined =>
  /^renderer\/(testing|[^/]+\/[^/]+|[^/]+)\//.exec(path)?.[1]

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
