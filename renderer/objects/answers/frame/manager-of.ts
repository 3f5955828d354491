import type { ObjectMeta } from '../../../../main/api/generated/types.ts'
import { fieldAt } from '../../../../main/explain/objects/field-path.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'

/** The first manager of a field, whose path is in FieldsV1's form. */
export function managerOf({ metadata }: ApiObject, ...path: readonly string[]): string | undefined {
  return (metadata as ObjectMeta).managedFields?.find(({ fieldsV1 }) => fieldAt(fieldsV1, path))?.manager
}
