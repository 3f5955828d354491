import type { KeyFolder } from '../../../../preload/contract/history.ts'
import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import { groupBy } from '../../objects/group-by.ts'

const foldersMax = 60
const namesMax = 12
const namespacesPrefix = '/registry/namespaces/'
/** They change every few seconds, and the history does not tell when. */
const shortLived = /^\/registry\/(events|leases|masterleases)\/|^compact_rev_key$/
/** The cluster puts these into namespaces that are otherwise the user's. */
const builtIn =
  /^\/registry\/(configmaps\/[^/]+\/kube-root-ca\.crt|serviceaccounts\/[^/]+\/default|(services\/\w+|endpointslices)\/default\/kubernetes)$/
/** Owners stand before what they own. Other kinds follow by name. */
const firstKinds = [
  'minions',
  'deployments',
  'statefulsets',
  'daemonsets',
  'cronjobs',
  'jobs',
  'replicasets',
  'pods',
  'services/specs',
  'configmaps',
  'secrets',
  'namespaces',
]

const prefixOf = (key: string): string => key.slice(0, key.lastIndexOf('/') + 1)

function placeOf(prefix: string): number {
  const place = firstKinds.findIndex((kind) => prefix.startsWith(`/registry/${kind}/`))
  return place < 0 ? firstKinds.length : place
}

/** Sorts etcd's keys into folders. A key is the user's if they wrote it, or if it is in a namespace of theirs. */
export function heldFolders(keys: readonly string[], written: ReadonlySet<string>): KeyFolder[] {
  const namespaces = new Set(
    keys
      .filter((key) => key.startsWith(namespacesPrefix))
      .map((key) => key.slice(namespacesPrefix.length))
      .filter((name) => !isSystemNamespace(name)),
  )
  function isUsers(key: string): boolean {
    if (written.has(key) || !key.startsWith('/registry/')) return true
    const parts = key.split('/')
    return parts.length > 4 && namespaces.has(parts.at(-2)!) && !builtIn.test(key)
  }
  const bySystem = (a: { isSystem: boolean }, b: { isSystem: boolean }): number =>
    Number(a.isSystem) - Number(b.isSystem)
  return [...groupBy(keys, (key) => (shortLived.test(key) ? [] : [prefixOf(key)]))]
    .map(([prefix, own]): KeyFolder => {
      const names = own.map((key) => ({ name: key.slice(prefix.length), isSystem: !isUsers(key) })).sort(bySystem)
      return { prefix, count: own.length, names: names.slice(0, namesMax), isSystem: names[0]!.isSystem }
    })
    .sort((a, b) => bySystem(a, b) || placeOf(a.prefix) - placeOf(b.prefix))
    .slice(0, foldersMax)
}
