import { jsonEqual } from '../../api/machinery/equality.ts'
import { getOwn, isObject } from '../../api/machinery/json-value.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { fieldPattern } from './declaration.ts'
import { equalInAnyOrder, itemName } from './list-order.ts'

export interface FieldChange {
  /** Dotted. An item of a list is named by its `name`. */
  readonly path: string
  /** The parts of the path, which may contain dots themselves. */
  readonly keys: readonly string[]
  readonly before: unknown
  readonly after: unknown
}

/** What the server, kubectl or a controller writes, and what debugging or restarting a workload leaves behind. */
const bookkeeping = [
  /^(apiVersion|status|metadata\.(uid|resourceVersion|generation|managedFields|creationTimestamp|finalizers))$/,
  /^spec\.(ephemeralContainers|volumes\.kube-api-access-\w+|template\.metadata\.creationTimestamp)$/,
  /\.annotations\.(kubectl\.kubernetes\.io\/(last-applied-configuration|restartedAt)|kubernetes\.io\/change-cause)$/,
  /^metadata\.annotations\.(deployment|pv|volumes?|volume\.beta|csi\.volume|node\.alpha)\.kubernetes\.io\//,
  /^metadata\.annotations\.deprecated\.daemonset\./,
  /[lL]abels\.(batch\.kubernetes\.io\/)?controller-uid$/,
]
/** A pod that is created again is scheduled again. */
const podBookkeeping = fieldPattern('spec.nodeName,labels.topology.kubernetes.io/*')

/** The fields that differ. Lists whose items have no distinct names are compared whole, in any order. */
export function changedFields(before: KubeObject, after: KubeObject): FieldChange[] {
  const changes: FieldChange[] = []
  const compare = (keys: readonly string[], old: unknown, now: unknown): void => {
    const path = keys.join('.')
    if (jsonEqual(old, now) || bookkeeping.some((pattern) => pattern.test(path))) return
    if (before.kind === 'Pod' && podBookkeeping.test(path)) return
    const [oldParts, parts] = [partsOf(old), partsOf(now)]
    if (oldParts && parts)
      for (const key of new Set([...oldParts.keys(), ...parts.keys()]))
        compare([...keys, key], oldParts.get(key), parts.get(key))
    else if (!equalInAnyOrder(keys.at(-1) ?? '', old, now)) changes.push({ path, keys, before: old, after: now })
  }
  compare([], before, after)
  return changes
}

/** The value at the keys of a change. */
export function valueAt(root: unknown, keys: readonly string[]): unknown {
  return keys.reduce((value, key) => {
    if (Array.isArray(value)) return value.find((item) => itemName(item) === key) as unknown
    return isObject(value) ? getOwn(value, key) : undefined
  }, root)
}

/** Undefined for a value that is compared whole. */
function partsOf(value: unknown): Map<string, unknown> | undefined {
  if (value === undefined || value === null) return new Map()
  if (typeof value !== 'object') return undefined
  if (Array.isArray(value)) {
    const named = new Map(value.map((item: { name?: string } | null) => [item?.name ?? '', item]))
    return named.size === value.length && !named.has('') ? named : undefined
  }
  return new Map(Object.entries(value).map(([key, part]) => [key, withoutAutomatic(key, part)]))
}

/** Leaves out the taints that follow from a node's conditions, and the mount of a pod's token. */
function withoutAutomatic(field: string, value: unknown): unknown {
  if (!Array.isArray(value) || (field !== 'taints' && field !== 'volumeMounts')) return value
  return value.filter(
    (item: { key?: string; name?: string } | null) =>
      !/^(node\.kubernetes\.io\/|kube-api-access-)/.test(item?.key ?? item?.name ?? ''),
  )
}
