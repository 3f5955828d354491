import type { KeyTree, KeyTreeEntry } from '../../../preload/contract/topics/etcd.ts'

export interface KeyRow extends KeyTreeEntry {
  readonly name: string
  readonly depth: number
  readonly isOnPath: boolean
}

const familiar = /^\/registry\/(pods|deployments|services|configmaps|secrets|namespaces|replicasets|leases)\/$/

/** The tree opened along one key, with as many neighbours as fit into `max` rows. */
export function keyRows(tree: KeyTree, key: string, max: number): KeyRow[] {
  const open = (folder: string, depth: number): KeyRow[] =>
    (tree[folder] ?? []).flatMap((entry) => {
      const isFolder = entry.keys !== undefined
      const isOnPath = isFolder ? key.startsWith(entry.path) : key === entry.path
      const row = { ...entry, name: entry.path.slice(folder.length), depth, isOnPath }
      return isOnPath && isFolder ? [row, ...open(entry.path, depth + 1)] : row
    })
  const rows = open('', 0)
  const nearest = rows
    .filter(({ depth, isOnPath }) => depth > 1 && !isOnPath)
    .sort((a, b) => b.depth - a.depth)
    .slice(0, 2)
  const rank = (row: KeyRow): number => (row.isOnPath ? 0 : nearest.includes(row) ? 1 : familiar.test(row.path) ? 2 : 3)
  const kept = new Set(rows.toSorted((a, b) => rank(a) - rank(b) || (b.keys ?? 0) - (a.keys ?? 0)).slice(0, max))
  return rows.filter((row) => row.isOnPath || kept.has(row))
}
