import { fieldInvalid } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'

/** Rejects `..` segments. */
export function upwardPathErrors(path: string, at: FieldPath): FieldError[] {
  return path.split('/').includes('..') ? [fieldInvalid(at, path, "must not contain '..'")] : []
}

/** The path must be relative and have no `..` segments. */
export function descendingPathErrors(path: string, at: FieldPath): FieldError[] {
  return [
    ...(path.startsWith('/') ? [fieldInvalid(at, path, 'must be a relative path')] : []),
    ...upwardPathErrors(path, at),
  ]
}

/** Like descendingPathErrors, and also rejects names that start with `..`, which the kubelet reserves. */
export function plainPathErrors(path: string, at: FieldPath): FieldError[] {
  const errors = descendingPathErrors(path, at)
  if (path.startsWith('..') && !path.startsWith('../')) errors.push(fieldInvalid(at, path, "must not start with '..'"))
  return errors
}
