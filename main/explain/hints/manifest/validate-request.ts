/** Works out the object that the API server would validate if kubectl sent a document. */
import { apiVersionOf, type Kind } from '../../../api/kinds/kind.ts'
import { isObject, type JsonObject } from '../../../api/machinery/json-value.ts'
import { applyMergePatch, createMergePatch, createThreeWayMergePatch } from '../../../api/machinery/merge-patch.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { mustSchemaOf } from '../../../api/machinery/schema.ts'
import {
  createThreeWayStrategicMergePatch,
  createTwoWayStrategicMergePatch,
} from '../../../api/machinery/strategic-merge-diff.ts'
import { applyStrategicMergePatch } from '../../../api/machinery/strategic-merge-patch.ts'
import { hasGoType } from '../../../cli/common/built-in-schema.ts'
import { lastApplied, withoutNulls } from '../../../cli/kubectl/last-applied.ts'
import type { ClusterState } from '../base/cluster-state.ts'
import type { Document } from './document.ts'

export interface Sending {
  /** For objects that name none. */
  readonly namespace: string
  /** The objects that an edit began with. */
  readonly base: readonly Document[]
}

export interface SentObject {
  /** The document's object, or the live object with the document's patch. */
  readonly value: KubeObject
  /** The live object, in the form that the kind's strategy takes. Undefined for a new object. */
  readonly old?: KubeObject
  readonly isEdit?: boolean
}

export function identityOf({ apiVersion, kind, metadata }: JsonObject, namespace: string): string {
  const { name, namespace: own } = isObject(metadata) ? metadata : ({} as JsonObject)
  return JSON.stringify([apiVersion, kind, own || namespace, name])
}

const bases = new WeakMap<Sending, ReadonlyMap<string, JsonObject>>()

function baseOf(document: JsonObject, sending: Sending): JsonObject | undefined {
  const { base, namespace } = sending
  if (!bases.has(sending)) bases.set(sending, new Map(base.map(({ value }) => [identityOf(value, namespace), value])))
  return bases.get(sending)?.get(identityOf(document, namespace))
}

/** Patches as `kubectl edit` does if there is a base, and otherwise as `kubectl apply` does. */
function patched(kind: Kind, live: JsonObject, wanted: JsonObject, base: JsonObject | undefined): unknown {
  const definition = kind.custom ? undefined : mustSchemaOf(kind.schema)
  const isStrategic = definition !== undefined && hasGoType(apiVersionOf(kind))
  if (base)
    return isStrategic
      ? applyStrategicMergePatch(live, createTwoWayStrategicMergePatch(base, wanted, definition), definition)
      : applyMergePatch(live, createMergePatch(base, wanted))
  const original = lastApplied(live as unknown as KubeObject)
  // kubectl's manifest always has annotations, so it removes only those that it applied.
  const metadata = wanted['metadata'] as JsonObject
  const modified = { ...wanted, metadata: { ...metadata, annotations: metadata['annotations'] ?? {} } }
  if (definition)
    try {
      const patch = createThreeWayStrategicMergePatch(original, modified, live, definition)
      return applyStrategicMergePatch(live, patch, definition)
    } catch (error) {
      if (isStrategic) throw error
    }
  return applyMergePatch(live, createThreeWayMergePatch(original, modified, live))
}

export function requestFor(cluster: ClusterState, kind: Kind, document: JsonObject, sending: Sending): SentObject {
  const { namespace: own, ...metadata } = (document as unknown as Partial<KubeObject>).metadata ?? { name: '' }
  const namespace = kind.namespaced ? own || sending.namespace : ''
  const wanted = { ...document, metadata: namespace ? { ...metadata, namespace } : metadata }
  const { group, kind: storedKind } = kind.storedAs ?? kind
  const stored = cluster.snapshot.objectAt({ group, kind: storedKind, namespace, name: metadata.name }) as
    KubeObject | null | undefined
  if (stored) {
    const old = kind.custom?.fromStored(stored) ?? stored
    const live = { ...(kind.storedAs?.fromStored(old) ?? old), apiVersion: apiVersionOf(kind) }
    const base = baseOf(document, sending)
    try {
      return { value: patched(kind, structuredClone(live), wanted, base) as KubeObject, old, isEdit: !!base }
    } catch {
      // kubectl fails too, as for a list item without its merge key. Validation of a new object names that key.
    }
  }
  const value = withoutNulls(wanted) as KubeObject
  delete value.metadata.uid
  return { value }
}
