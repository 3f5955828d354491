import { jsonEqual } from '../../api/machinery/equality.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import { fieldPattern } from './declaration.ts'

export interface FieldChange {
  /** Dotted. An item of a list is named by its `name`. */
  readonly path: string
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

/** The fields that differ. Lists whose items have no distinct names are compared whole. */
export function changedFields(before: KubeObject, after: KubeObject): FieldChange[] {
  const changes: FieldChange[] = []
  const compare = (path: string, old: unknown, now: unknown): void => {
    if (jsonEqual(old, now) || bookkeeping.some((pattern) => pattern.test(path))) return
    if (before.kind === 'Pod' && podBookkeeping.test(path)) return
    const [oldParts, parts] = [partsOf(old), partsOf(now)]
    if (!oldParts || !parts) changes.push({ path, before: old, after: now })
    else
      for (const key of new Set([...oldParts.keys(), ...parts.keys()]))
        compare(path ? `${path}.${key}` : key, oldParts.get(key), parts.get(key))
  }
  compare('', before, after)
  return changes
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
