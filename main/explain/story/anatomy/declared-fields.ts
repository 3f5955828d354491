import type { ManagedFieldsEntry } from '../../../api/generated/types.ts'
import { apiVersionOf } from '../../../api/kinds/kind.ts'
import { declaredKinds } from '../../../api/kinds/registry.ts'
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { cloneJson, isObject, type JsonObject } from '../../../api/machinery/json-value.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'

const componentManager = /^(kube-controller-manager|kube-scheduler|kubelet|cloud-controller-manager)$/
const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration'

/**
 * A copy with the fields that clients set. No manager owns what admission, allocators and the registry fill in, so
 * managedFields tells the two apart for every kind.
 */
export function declaredFields(object: KubeObject): KubeObject {
  const { apiVersion, kind, metadata } = object
  const { managedFields = [], ownerReferences = [] } = metadata
  const isComponentMade = ownerReferences.some(({ controller }) => controller)
  const isDeclared = ({ manager = '', subresource }: ManagedFieldsEntry): boolean =>
    subresource === 'scale' || (subresource !== 'status' && (isComponentMade || !componentManager.test(manager)))
  const entries = managedFields.filter(isDeclared)
  // Paths of another version do not fit the stored object.
  const isTracked = entries.length > 0 && entries.every((entry) => entry.apiVersion === apiVersion)
  const sets = entries.map(({ fieldsV1 }) => fieldsV1).filter(isObject)
  const { status: _status, ...fields } = cloneJson(isTracked ? owned(object, sets) : object) as JsonObject
  // Scaling to zero leaves `replicas` without an owner, and a custom resource can give that field any name.
  const { spec } = object as { spec?: JsonObject }
  if (spec && !declaredKinds.some((each) => apiVersionOf(each) === apiVersion)) fields.spec = cloneJson(spec)
  else if (spec?.replicas === 0) fields.spec = { ...(fields.spec as JsonObject | undefined), replicas: 0 }
  const { labels, annotations: all, finalizers, ownerReferences: owners } = (fields.metadata ?? {}) as typeof metadata
  const { [lastApplied]: _lastApplied, ...annotations } = all ?? {}
  const given = Object.entries({ labels, annotations, finalizers, ownerReferences: owners })
  const rest = Object.fromEntries(given.filter(([, value]) => Object.keys(value ?? {}).length > 0))
  const { name, namespace } = metadata
  return { ...fields, apiVersion, kind, metadata: { name, ...(namespace && { namespace }), ...rest } }
}

/** The parts of a value that any of the FieldsV1 sets names. A set without children names the whole value. */
function owned(value: unknown, sets: readonly JsonObject[]): unknown {
  const elements = sets.flatMap((set) => Object.entries(set)).filter(([element]) => element !== '.')
  if (elements.length === 0) return value
  if (Array.isArray(value))
    return value.flatMap((item: unknown, index) => {
      const inner = elements.filter(([element]) => namesItem(element, item, index)).map(([, set]) => set)
      return inner.length > 0 ? [owned(item, inner.filter(isObject))] : []
    })
  if (!isObject(value)) return value
  const fields = Object.entries(value).flatMap(([field, child]) => {
    const inner = sets.map((set) => set[`f:${field}`]).filter(isObject)
    return inner.length > 0 ? [[field, owned(child, inner)] as const] : []
  })
  return Object.fromEntries(fields)
}

function namesItem(element: string, item: unknown, index: number): boolean {
  if (element.startsWith('f:')) return false
  const key: unknown = JSON.parse(element.slice(2))
  if (element.startsWith('i:')) return key === index
  if (element.startsWith('v:')) return jsonEqual(key, item)
  return isObject(key) && isObject(item) && Object.entries(key).every(([field, value]) => jsonEqual(item[field], value))
}
