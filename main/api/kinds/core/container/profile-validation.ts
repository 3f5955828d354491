/** Validation of seccompProfile and appArmorProfile. `at` is the path of the security context. */
import type { AppArmorProfile, SeccompProfile } from '../../../generated/types.ts'
import { fieldInvalid, fieldNotSupported, fieldRequired, fieldTooLong } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { byteLength } from '../../../machinery/go-text.ts'
import { internalForm } from '../../../machinery/internal-form.ts'
import { descendingPathErrors } from '../fields/path-validation.ts'

const profileTypes = ['Localhost', 'RuntimeDefault', 'Unconfined']
const appArmorNameBytesMax = 4095

function typeErrors(type: string | undefined, field: string, at: FieldPath): FieldError[] {
  if (!type) return [fieldRequired(at.child(field, 'type'), `type is required when ${field} is set`)]
  return profileTypes.includes(type) ? [] : [fieldNotSupported(at.child(field, 'type'), type, profileTypes)]
}

export function seccompErrors(profile: SeccompProfile | undefined, at: FieldPath): FieldError[] {
  if (!profile) return []
  const path = at.child('seccompProfile', 'localhostProfile')
  const file = profile.localhostProfile
  if (profile.type === 'Localhost')
    return file === undefined
      ? [fieldRequired(path, 'must be set when seccomp type is Localhost')]
      : descendingPathErrors(file, path)
  const errors = typeErrors(profile.type, 'seccompProfile', at)
  if (file !== undefined)
    errors.push(
      fieldInvalid(
        path,
        internalForm(profile, 'core.SeccompProfile'),
        'can only be set when seccomp type is Localhost',
      ),
    )
  return errors
}

export function appArmorErrors(profile: AppArmorProfile | undefined, at: FieldPath): FieldError[] {
  if (!profile) return []
  const errors = typeErrors(profile.type, 'appArmorProfile', at)
  if (errors.length > 0) return errors
  const path = at.child('appArmorProfile', 'localhostProfile')
  const name = profile.localhostProfile
  if (profile.type !== 'Localhost')
    return name === undefined ? [] : [fieldInvalid(path, name, 'can only be set when AppArmor type is Localhost')]
  if (!name) return [fieldRequired(path, 'must be set when AppArmor type is Localhost')]
  if (name !== name.trim()) errors.push(fieldInvalid(path, name, 'must not be padded with whitespace'))
  if (byteLength(name) > appArmorNameBytesMax) errors.push(fieldTooLong(path, appArmorNameBytesMax))
  return errors
}
