import type { Capability } from './remote.ts'

export interface ViewDeclaration<Name extends string = ViewName> {
  /** The first part of its route. */
  readonly name: Name
  readonly title: string
  /** Second key of `g then …`. */
  readonly key: string
  /** The folder of `renderer` whose `view.ts` exports its icon and component. */
  readonly folder: string
  readonly needs?: Capability
  /** Whether a lesson's page can show it. */
  readonly inLessons?: boolean
}

const declared = [
  { name: 'map', title: 'Cluster map', key: 'm', folder: 'cluster-map', inLessons: true },
  { name: 'graph', title: 'Graph', key: 'r', folder: 'graph', inLessons: true },
  { name: 'problems', title: 'Problems', key: 'p', folder: 'diagnosis', inLessons: true },
  { name: 'api-server', title: 'API server', key: 'a', folder: 'api-server', inLessons: true },
  { name: 'etcd', title: 'etcd', key: 'e', folder: 'etcd', inLessons: true },
  { name: 'scheduler', title: 'Scheduler', key: 's', folder: 'scheduler', inLessons: true },
  { name: 'controllers', title: 'Controllers', key: 'c', folder: 'controllers', inLessons: true },
  { name: 'cloud', title: 'Cloud', key: 'l', folder: 'cloud', needs: 'simulation', inLessons: true },
  { name: 'nodes', title: 'Nodes', key: 'n', folder: 'nodes', inLessons: true },
  { name: 'network', title: 'Network', key: 'w', folder: 'network', inLessons: true },
  { name: 'storage', title: 'Storage', key: 'd', folder: 'storage', inLessons: true },
  { name: 'helm', title: 'Helm', key: 'i', folder: 'helm', needs: 'simulation' },
  { name: 'objects', title: 'Objects', key: 'o', folder: 'objects', inLessons: true },
  { name: 'editor', title: 'Editor', key: 'y', folder: 'editor', needs: 'write' },
  { name: 'traces', title: 'Traces', key: 't', folder: 'traces', needs: 'simulation', inLessons: true },
  { name: 'rehearse', title: 'Rehearse', key: 'x', folder: 'rehearsal', needs: 'simulation', inLessons: true },
  { name: 'compare', title: 'Compare', key: 'b', folder: 'branch', needs: 'simulation' },
  { name: 'lessons', title: 'Lessons', key: 'u', folder: 'lessons', needs: 'simulation' },
  { name: 'settings', title: 'Settings', key: ',', folder: 'settings' },
  { name: 'manual', title: 'Manual', key: 'h', folder: 'help' },
] as const satisfies readonly ViewDeclaration<string>[]

export type ViewName = (typeof declared)[number]['name']

/** Every view of the window, in sidebar order. Routes, shortcuts, the palette and the tests derive from this list. */
export const viewDeclarations: readonly ViewDeclaration[] = declared

/** The views that a lesson can show. */
export const lessonViews: readonly ViewName[] = viewDeclarations
  .filter((view) => view.inLessons)
  .map(({ name }) => name)
