import type { PodSecurityContext, PodSpec, SecurityContext } from '../../../generated/types.ts'
import { fieldForbidden, fieldInvalid, fieldNotSupported } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { windowsOptionsErrors } from '../pod/operating-system-validation.ts'
import { allowsPrivileged } from './privileged-policy.ts'
import { internalForm } from '../../../machinery/internal-form.ts'
import { isGateOn } from '../../serving-release.ts'
import { sysctlErrors } from '../pod/sysctl-validation.ts'
import { appArmorErrors, seccompErrors } from './profile-validation.ts'

const idMax = 2147483647

function idErrors(id: number | undefined, at: FieldPath): FieldError[] {
  return id === undefined || (id >= 0 && id <= idMax)
    ? []
    : [fieldInvalid(at, id, `must be between 0 and ${idMax}, inclusive`)]
}

export function securityContextErrors(
  context: SecurityContext | undefined,
  at: FieldPath,
  hostUsers: boolean,
): FieldError[] {
  if (!context) return []
  const errors = [
    ...(context.privileged && !allowsPrivileged()
      ? [fieldForbidden(at.child('privileged'), 'disallowed by cluster policy')]
      : []),
    ...idErrors(context.runAsUser, at.child('runAsUser')),
    ...idErrors(context.runAsGroup, at.child('runAsGroup')),
  ]
  if (context.procMount !== undefined) {
    if (context.procMount !== 'Default' && context.procMount !== 'Unmasked')
      errors.push(fieldNotSupported(at.child('procMount'), context.procMount, ['Default', 'Unmasked']))
    else if (context.procMount === 'Unmasked' && hostUsers)
      errors.push(fieldInvalid(at.child('procMount'), context.procMount, '`hostUsers` must be false to use `Unmasked`'))
  }
  errors.push(...seccompErrors(context.seccompProfile, at))
  if (context.allowPrivilegeEscalation === false) {
    const refuse = (other: string): FieldError =>
      fieldInvalid(
        at,
        internalForm(context, 'core.SecurityContext'),
        `cannot set \`allowPrivilegeEscalation\` to false and ${other}`,
      )
    if (context.privileged) errors.push(refuse('`privileged` to true'))
    if (context.capabilities?.add?.includes('CAP_SYS_ADMIN')) errors.push(refuse('`capabilities.Add` CAP_SYS_ADMIN'))
  }
  return [
    ...errors,
    ...windowsOptionsErrors(context.windowsOptions, at.child('windowsOptions')),
    ...appArmorErrors(context.appArmorProfile, at),
  ]
}

/** Validates a pod's security context and the related spec fields. */
export function podSecurityErrors(spec: PodSpec, context: PodSecurityContext | undefined, at: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  if (spec.shareProcessNamespace && spec.hostPID)
    errors.push(
      fieldInvalid(at.child('shareProcessNamespace'), true, 'ShareProcessNamespace and HostPID cannot both be enabled'),
    )
  if (!context) return errors
  for (const field of ['fsGroup', 'runAsUser', 'runAsGroup'] as const)
    errors.push(...idErrors(context[field], at.child(field)))
  for (const [index, group] of (context.supplementalGroups ?? []).entries())
    errors.push(...idErrors(group, at.child('supplementalGroups').index(index)))
  if (context.sysctls) errors.push(...sysctlErrors(spec, at.child('sysctls')))
  oneOf(context.fsGroupChangePolicy, ['Always', 'OnRootMismatch'], at.child('fsGroupChangePolicy'), errors)
  errors.push(
    ...seccompErrors(context.seccompProfile, at),
    ...windowsOptionsErrors(context.windowsOptions, at.child('windowsOptions')),
    ...appArmorErrors(context.appArmorProfile, at),
  )
  oneOf(context.supplementalGroupsPolicy, ['Merge', 'Strict'], at.child('supplementalGroupsPolicy'), errors)
  const seLinuxPolicies = isGateOn('SELinuxMount') ? ['MountOption', 'Recursive'] : ['Recursive']
  oneOf(context.seLinuxChangePolicy, seLinuxPolicies, at.child('seLinuxChangePolicy'), errors)
  return errors
}

function oneOf(value: string | undefined, allowed: readonly string[], at: FieldPath, errors: FieldError[]): void {
  if (value !== undefined && !allowed.includes(value)) errors.push(fieldNotSupported(at, value, allowed))
}
