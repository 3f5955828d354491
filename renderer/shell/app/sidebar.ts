import type { ViewName } from '../../../preload/contract/views.ts'
import type { View } from './views.ts'

export interface SidebarGroup {
  readonly title: string
  /** A row holds a view, and at most one closely related view beside it. */
  readonly rows: readonly (readonly View[])[]
}

const groups: Readonly<Record<string, readonly (readonly ViewName[])[]>> = {
  '': [['map'], ['lessons'], ['problems'], ['compare']],
  'Control plane': [['api-server'], ['etcd'], ['scheduler'], ['controllers'], ['cloud']],
  Node: [['nodes'], ['kube-proxy'], ['runtime']],
  Cluster: [['objects', 'graph'], ['network', 'dns'], ['storage']],
}
const icons: readonly ViewName[] = ['settings', 'manual']
const placed = new Set([...Object.values(groups).flat(2), ...icons])

/** Arranges the views in the order of the architecture. A view that no group lists is a tool. */
export function sidebarOf(views: readonly View[]): { groups: SidebarGroup[]; tools: View[]; icons: View[] } {
  const named = (names: readonly string[]): View[] =>
    names.flatMap((name) => views.filter((view) => view.name === name))
  return {
    groups: Object.entries(groups).map(([title, rows]) => ({
      title,
      rows: rows.map(named).filter((row) => row.length > 0),
    })),
    tools: views.filter(({ name }) => !placed.has(name)),
    icons: named(icons),
  }
}
