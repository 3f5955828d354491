import type { ObjectMeta } from '../../../generated/types.ts'
import { fieldForbidden } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { validateAnnotations, validateLabels } from '../fields/label-validation.ts'

const unused = [
  'name',
  'generateName',
  'namespace',
  'selfLink',
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'ownerReferences',
  'finalizers',
  'managedFields',
] as const

/** The metadata of a claim template may have only labels and annotations. */
export function templateMetadataErrors(metadata: Partial<ObjectMeta> | undefined, at: FieldPath): FieldError[] {
  if (!metadata) return []
  return [
    ...validateAnnotations(metadata.annotations, at.child('annotations')),
    ...validateLabels(metadata.labels, at.child('labels')),
    // Upstream derives the path from the Go field name.
    ...unused.flatMap((field) =>
      metadata[field] ? [fieldForbidden(at.child(field === 'uid' ? 'uID' : field), 'cannot be set')] : [],
    ),
  ]
}
