import type { PodSpec } from '../../../generated/types.ts'
import { fieldDuplicate, fieldInvalid, fieldRequired } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'

const nameLengthMax = 253
const namePattern = /^[a-z0-9](?:[-_a-z0-9]*[a-z0-9])?(?:[./][a-z0-9](?:[-_a-z0-9]*[a-z0-9])?)*$/
const nameRule = `must have at most ${nameLengthMax} characters and match regex ^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$`

/** The parameters of each kernel namespace, by the field that shares that namespace with the node. */
const namespaces = [
  ['hostNetwork', /^net\./],
  ['hostIPC', /^(?:fs\.mqueue\.|kernel\.(?:sem|shm(?:all|max|mni|_rmid_forced)?|msg(?:max|mnb|mni)?)(?:\*|$))/],
] as const

/** Converts `kernel/shm_rmid_forced` to `kernel.shm_rmid_forced`. The first separator determines the notation. */
export function normalizeSysctl(name: string): string {
  const first = /[./]/.exec(name)?.[0]
  return first === '/' ? name.replace(/[./]/g, (each) => (each === '/' ? '.' : '/')) : name
}

export function sysctlErrors(spec: PodSpec, at: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  const names = new Set<string>()
  for (const [index, { name = '' }] of (spec.securityContext?.sysctls ?? []).entries()) {
    const path = at.index(index).child('name')
    if (!name) errors.push(fieldRequired(path))
    else if (name.length > nameLengthMax || !namePattern.test(name)) errors.push(fieldInvalid(path, name, nameRule))
    else if (names.has(name)) errors.push(fieldDuplicate(path, name))
    names.add(name)
    for (const [field, parameters] of namespaces)
      if (spec[field] && parameters.test(normalizeSysctl(name)))
        errors.push(fieldInvalid(path, name, `may not be specified when '${field}' is true`))
  }
  return errors
}
