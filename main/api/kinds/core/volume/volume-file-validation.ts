import type { DownwardAPIVolumeFile, KeyToPath } from '../../../generated/types.ts'
import { fieldInvalid, fieldRequired } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { fieldRefErrors, resourceFieldErrors, volumeFields } from '../container/env-validation.ts'
import { plainPathErrors } from '../fields/path-validation.ts'

export function modeErrors(mode: number | undefined, at: FieldPath): FieldError[] {
  return mode !== undefined && (mode < 0 || mode > 0o777)
    ? [fieldInvalid(at, mode, 'must be a number between 0 and 0777 (octal), both inclusive')]
    : []
}

/** Validates the key-to-path items of a Secret or ConfigMap volume. */
export function itemErrors(items: readonly KeyToPath[] | undefined, path: FieldPath): FieldError[] {
  return (items ?? []).flatMap((item, index) => {
    const at = path.index(index)
    const errors: FieldError[] = []
    if (!item.key) errors.push(fieldRequired(at.child('key')))
    if (!item.path) errors.push(fieldRequired(at.child('path')))
    errors.push(...plainPathErrors(item.path ?? '', at.child('path')))
    return [...errors, ...modeErrors(item.mode, at.child('mode'))]
  })
}

/** Validates a downward API file. Upstream reports all files' errors at one path, without an index. */
export function downwardErrors(file: DownwardAPIVolumeFile, at: FieldPath): FieldError[] {
  const errors = [
    ...(file.path ? [] : [fieldRequired(at.child('path'))]),
    ...plainPathErrors(file.path ?? '', at.child('path')),
  ]
  if (file.fieldRef) {
    errors.push(...fieldRefErrors(file.fieldRef, volumeFields, at.child('fieldRef')))
    if (file.resourceFieldRef)
      errors.push(fieldInvalid(at, 'resource', 'fieldRef and resourceFieldRef can not be specified simultaneously'))
  } else if (file.resourceFieldRef)
    errors.push(...resourceFieldErrors(file.resourceFieldRef, true, at.child('resourceFieldRef')))
  else errors.push(fieldRequired(at, 'one of fieldRef and resourceFieldRef is required'))
  return [...errors, ...modeErrors(file.mode, at.child('mode'))]
}
