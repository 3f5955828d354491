/** Explains the fields that failed validation, from a lab's typed errors or else from the causes in a Status. */
import type { StatusCause } from '../../../api/generated/types.ts'
import { kindFor } from '../../../api/kinds/registry.ts'
import { DecodeError } from '../../../api/machinery/codec/json.ts'
import { canonicalObject } from '../../../api/machinery/codec/typed.ts'
import type { FieldError, FieldErrorType } from '../../../api/machinery/field-error.ts'
import type { JsonObject } from '../../../api/machinery/json-value.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { mustSchemaOf } from '../../../api/machinery/schema.ts'
import { applyStrategicMergePatch, StrategicMergeError } from '../../../api/machinery/strategic-merge-patch.ts'
import type { RejectedWrite } from '../../../control-plane/apiserver/registry/rejected-write.ts'
import { prose } from '../../../text/marked-text.ts'
import { causeDetailIn } from '../../diagnosis/rules/failure-messages.ts'
import { fieldAt, parsePath } from '../../objects/field-path.ts'
import { code } from '../base/advice.ts'
import type { ClusterState, DiscoveredResource } from '../base/cluster-state.ts'
import { objectOf } from '../base/resource-objects.ts'
import type { Document } from './document.ts'
import { invalidField, serverSays, type InvalidField } from './invalid.ts'
import { nameIn } from './manifests.ts'
import { quotable } from './refusal-denials.ts'
import { Places } from './validate-place.ts'

export const errorsMax = 20

/** Explains one error on the document's own entry, whose path may differ from the server's. */
function placedError(
  cluster: ClusterState,
  document: Document,
  resource: DiscoveredResource,
  write: RejectedWrite,
  error: FieldError,
): InvalidField[] {
  const found = invalidField(cluster, resource, { ...write, errors: [error] })
  if (!found || found.isImmutable || !write.object) return found ? [found] : []
  return [{ ...found, field: new Places(document).ofError(write.object, error).entry?.path ?? found.field }]
}

export function rejectedFields(
  cluster: ClusterState,
  document: Document,
  resource: DiscoveredResource,
  write: RejectedWrite,
): InvalidField[] {
  return write.errors.slice(0, errorsMax).flatMap((error) => placedError(cluster, document, resource, write, error))
}

/**
 * Finds the changed field under one that cannot change, such as a pod's `spec`. The server has already refused the
 * change, so our own version's rules may choose the line even for a real cluster.
 */
function changedField(
  cluster: ClusterState,
  resource: DiscoveredResource,
  document: Document,
  namespace: string,
  errors: RejectedWrite['errors'],
): InvalidField | undefined {
  const builtIn = resource.builtIn ?? kindFor(resource.group, resource.kind)
  const live = objectOf(cluster.snapshot, resource, namespace, String(nameIn(document)))
  if (!builtIn || !live) return undefined
  try {
    const definition = mustSchemaOf(builtIn.schema)
    const old = canonicalObject(live, definition)
    const merged = applyStrategicMergePatch(
      structuredClone(old) as unknown as JsonObject,
      structuredClone(document.value),
      definition,
    )
    const object = canonicalObject(merged, definition) as unknown as KubeObject
    return invalidField(cluster, { ...resource, builtIn }, { errors, object, old })
  } catch (error) {
    if (error instanceof DecodeError || error instanceof StrategicMergeError) return undefined
    throw error
  }
}

export function causedFields(
  cluster: ClusterState,
  document: Document,
  namespace: string,
  { field = '', reason, message = '' }: StatusCause,
): InvalidField[] {
  const { resource, value } = document
  const { detail, isImmutable } = causeDetailIn(message)
  const badValue = fieldAt(value, parsePath(field))
  // The first line states the rule. The others are a diff.
  const rule = detail.split('\n')[0]!
  const errors = [{ type: reason as FieldErrorType, field, badValue, detail: /map\[|\{".*:/.test(rule) ? '' : rule }]
  if (!resource) {
    const words = quotable(document, rule)
    return [{ field, isImmutable, text: prose`${code(field)} is not valid${words ? `. ${serverSays(words)}` : ''}` }]
  }
  const changed = isImmutable ? changedField(cluster, resource, document, namespace, errors) : undefined
  if (changed) return [changed]
  const write = { errors, object: value as unknown as KubeObject }
  return rejectedFields(cluster, document, resource, write).map((found) => ({ ...found, isImmutable }))
}
