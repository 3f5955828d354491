import type { KeyTree, KeyTreeEntry } from '../../../preload/contract/topics/etcd.ts'
import type { MvccStore } from './mvcc/store.ts'

const foldersMax = 60
const keysMax = 4
const depthMax = 6

/** '0' follows '/', so this is the end of a folder's range. */
const endOf = (folder: string): string => (folder === '' ? '\0' : `${folder.slice(0, -1)}0`)

/** The folders above the given keys, each with its first entries and those that lead to the keys. */
export function keyTree(store: MvccStore, keys: Iterable<string>): KeyTree {
  const folders = new Map<string, Set<string>>()
  for (const key of keys)
    for (let folder = '', depth = 0; folder !== key && depth < depthMax; depth++) {
      const child = childOf(folder, key)
      folders.set(folder, (folders.get(folder) ?? firstChildren(store, folder)).add(child))
      folder = child
    }
  const describe = (path: string): KeyTreeEntry =>
    path.endsWith('/')
      ? { path, keys: store.range({ key: path, rangeEnd: endOf(path), countOnly: true }).count }
      : { path, revision: store.current(path)?.modRevision ?? 0 }
  return Object.fromEntries([...folders].map(([folder, paths]) => [folder, [...paths].sort().map(describe)]))
}

function childOf(folder: string, key: string): string {
  const slash = key.indexOf('/', folder.length + 1)
  return slash < 0 ? key : key.slice(0, slash + 1)
}

/** Skips over each subfolder, so the cost does not grow with the number of keys. */
function firstChildren(store: MvccStore, folder: string): Set<string> {
  const paths = new Set<string>()
  for (let from = `${folder}\0`, leaves = 0; paths.size < foldersMax && leaves < keysMax;) {
    const [next] = store.range({ key: from, rangeEnd: endOf(folder), limit: 1 }).kvs
    if (!next) break
    const path = childOf(folder, next.key)
    paths.add(path)
    if (!path.endsWith('/')) leaves++
    from = path.endsWith('/') ? endOf(path) : `${path}\0`
  }
  return paths
}
