import { getOwn, isObject } from '../../../api/machinery/json-value.ts'
import { changesBetween, isBookkeeping, type Pairing } from '../../../api/machinery/object-changes.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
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

/** Besides bookkeeping: what controllers write, and what debugging or restarting a workload leaves behind. */
const tolerated = [
  /^(apiVersion|status|metadata\.finalizers)$/,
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
  const isIgnored = (keys: readonly (string | number)[]): boolean => {
    const path = keys.join('.')
    const isScheduled = before.kind === 'Pod' && podBookkeeping.test(path)
    return isBookkeeping(keys) || isScheduled || tolerated.some((pattern) => pattern.test(path))
  }
  return changesBetween(before, after, { pairing, isIgnored })
    .map((change) => ({ ...change, path: change.path.join('.'), keys: change.path.map(String) }))
    .filter((change) => !equalInAnyOrder(change.keys.at(-1) ?? '', change.before, change.after))
}

const pairing: Pairing = (before, after) => {
  const [old, now] = [partsOf(before), partsOf(after)]
  return old && now && [...new Set([...old.keys(), ...now.keys()])].map((key) => [key, old.get(key), now.get(key)])
}

/** The value at the keys of a change. */
export function valueAt(root: unknown, keys: readonly string[]): unknown {
  return keys.reduce((value, key) => {
    if (Array.isArray(value)) return value.find((item) => itemName(item) === key) as unknown
    return isObject(value) ? getOwn(value, key) : undefined
  }, root)
}

/** A copy of `now` with the value that `before` has at these keys. An item that has left its list stays out. */
export function restoredAt([key, ...rest]: readonly string[], before: unknown, now: unknown): unknown {
  if (key === undefined) return before
  const part = restoredAt(rest, valueAt(before, [key]), valueAt(now, [key]))
  if (!Array.isArray(now ?? before)) return { ...(now as object), [key]: part }
  return (now as unknown[] | undefined)?.map((item) => (itemName(item) === key ? part : item))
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
