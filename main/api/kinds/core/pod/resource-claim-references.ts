/** Validation of a pod's resourceClaims and of containers' references to them. */
import type { CoreResourceClaim, PodResourceClaim } from '../../../generated/types.ts'
import { fieldDuplicate, fieldInvalid, fieldNotFound, fieldRequired } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { isDns1123Label, isDns1123Subdomain } from '../../../machinery/names.ts'

/** Each claim needs either resourceClaimName or resourceClaimTemplateName. */
export function podClaimErrors(claims: readonly PodResourceClaim[] | undefined, path: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  const names = new Set<string>()
  for (const [index, claim] of (claims ?? []).entries()) {
    const at = path.index(index)
    const { name = '', resourceClaimName, resourceClaimTemplateName } = claim
    if (name === '') errors.push(fieldRequired(at.child('name')))
    else if (names.has(name)) errors.push(fieldDuplicate(at.child('name'), name))
    else for (const message of isDns1123Label(name)) errors.push(fieldInvalid(at.child('name'), name, message))
    names.add(name)
    const reportedValue = {
      Name: name,
      ResourceClaimName: resourceClaimName ?? null,
      ResourceClaimTemplateName: resourceClaimTemplateName ?? null,
    }
    if (resourceClaimName !== undefined && resourceClaimTemplateName !== undefined)
      errors.push(
        fieldInvalid(
          at,
          reportedValue,
          'at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified',
        ),
      )
    if (resourceClaimName === undefined && resourceClaimTemplateName === undefined)
      errors.push(
        fieldInvalid(at, reportedValue, 'must specify one of: `resourceClaimName`, `resourceClaimTemplateName`'),
      )
    for (const field of ['resourceClaimName', 'resourceClaimTemplateName'] as const) {
      const other = claim[field]
      if (other !== undefined)
        for (const message of isDns1123Subdomain(other)) errors.push(fieldInvalid(at.child(field), other, message))
    }
  }
  return errors
}

/** Each reference must be unique and name one of the pod's claims, optionally with one request. */
export function claimNameErrors(
  claims: readonly CoreResourceClaim[] | undefined,
  known: ReadonlySet<string>,
  path: FieldPath,
): FieldError[] {
  const errors: FieldError[] = []
  const taken = new Set<string>()
  for (const [index, { name = '', request = '' }] of (claims ?? []).entries()) {
    const at = path.index(index)
    if (name === '') {
      errors.push(fieldRequired(at))
      continue
    }
    if (taken.has(name)) errors.push(fieldDuplicate(at, name))
    else {
      const key = request === '' ? name : `${name}/${request}`
      if (request !== '')
        for (const message of isDns1123Label(request)) errors.push(fieldInvalid(at.child('request'), request, message))
      if (taken.has(key)) errors.push(fieldDuplicate(at, key))
      else if (request === '')
        for (const other of taken) if (other.startsWith(`${name}/`)) errors.push(fieldDuplicate(at, name))
      taken.add(key)
    }
    if (!known.has(name)) {
      const names = known.size === 0 ? ' which is empty' : `: ${[...known].sort().join(', ')}`
      errors.push({ ...fieldNotFound(at, name), detail: `must be one of the names in pod.spec.resourceClaims${names}` })
    }
  }
  return errors
}
