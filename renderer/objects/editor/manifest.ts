import { formatYaml } from '../../../main/api/machinery/codec/yaml-format.ts'
import { isObject, type JsonObject } from '../../../main/api/machinery/json-value.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'

export type Manifest = ApiObject & JsonObject

export const objectsMax = 200

/** Sets the namespace of an object that names none. */
export function inNamespace<T extends ApiObject>(object: T, namespace: string | undefined): T {
  return object.metadata.namespace || !namespace ? object : { ...object, metadata: { ...object.metadata, namespace } }
}

function omit<T extends object>(value: T, ...keys: string[]): T {
  return Object.fromEntries(Object.entries(value).filter(([key]) => !keys.includes(key))) as T
}

/** Like `kubectl get -o yaml`. */
export function yamlOf(object: ApiObject): string {
  return formatYaml({ ...object, metadata: omit(object.metadata, 'managedFields') })
}

export const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration'

/** Returns the object without its status and the metadata that the server and kubectl maintain. */
export function userFields(object: Manifest): Manifest {
  const maintained = ['managedFields', 'resourceVersion', 'uid', 'creationTimestamp', 'generation']
  const metadata = omit(object.metadata, 'annotations', ...maintained)
  const given = object.metadata.annotations ?? {}
  const annotations = isObject(given) ? omit(given, lastApplied) : given
  const isEmpty = isObject(annotations) && Object.keys(annotations).length === 0
  return { ...omit(object, 'status'), metadata: isEmpty ? metadata : { ...metadata, annotations } }
}

/** Returns what `kubectl apply` last sent for the object, which is empty if it never did. */
export function lastAppliedOf({ metadata }: ApiObject): JsonObject {
  return JSON.parse(metadata.annotations?.[lastApplied] || '{}') as JsonObject
}

export const titleOf = ({ kind, metadata: { namespace, name } }: Manifest): string =>
  `${kind} ${namespace ? `${namespace}/` : ''}${name ?? ''}`
