/** The deprecated seccomp and AppArmor annotations, which must agree with the fields that replaced them. */
import type { AppArmorProfile, Pod, PodSpec, SeccompProfile } from '../../../generated/types.ts'
import { decodedEqual } from '../../../machinery/equality.ts'
import { fieldForbidden, fieldInvalid, fieldPath } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { quote } from '../../../machinery/go-text.ts'
import { appArmorErrors } from '../container/profile-validation.ts'
import { descendingPathErrors } from '../fields/path-validation.ts'
import { containersOf } from './pod-containers.ts'

export const appArmorPrefix = 'container.apparmor.security.beta.kubernetes.io/'
const seccompPrefix = 'container.seccomp.security.alpha.kubernetes.io/'
const seccompPodKey = 'seccomp.security.alpha.kubernetes.io/pod'
const localhost = 'localhost/'

type Annotations = Readonly<Record<string, string>>
type Profile = AppArmorProfile | SeccompProfile

function appArmorProfileOf(value: string): Profile | undefined {
  if (value === 'unconfined') return { type: 'Unconfined' }
  if (value === 'runtime/default') return { type: 'RuntimeDefault' }
  return value.startsWith(localhost)
    ? { type: 'Localhost', localhostProfile: value.slice(localhost.length) }
    : undefined
}

const seccompProfileOf = (value: string): Profile | undefined =>
  appArmorProfileOf(value === 'docker/default' ? 'runtime/default' : value)

/** `at` is the annotations' path. */
export function profileAnnotationErrors(annotations: Annotations, spec: PodSpec, at: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  for (const [key, value] of Object.entries(annotations)) {
    if (key === seccompPodKey || key.startsWith(seccompPrefix)) {
      const profile = seccompProfileOf(value)
      if (profile) errors.push(...descendingPathErrors(profile.localhostProfile ?? '', at.child(key)))
      else errors.push(fieldInvalid(at.child(key), value, 'must be a valid seccomp profile'))
    } else if (key.startsWith(appArmorPrefix)) {
      const name = key.slice(appArmorPrefix.length)
      if (!containersOf(spec, at).some(({ container }) => container.name === name))
        errors.push(fieldInvalid(at.key(key), name, 'container not found'))
      if (value !== '' && !appArmorProfileOf(value))
        errors.push(fieldInvalid(at.key(key), value, `invalid AppArmor profile name: ${quote(value)}`))
    }
  }
  return errors
}

const profileTypes = ['Localhost', 'RuntimeDefault', 'Unconfined']

/** `at` is the spec's path. Pods are checked only on create. */
export function profileMismatchErrors(
  annotations: Annotations | undefined,
  spec: PodSpec,
  at: FieldPath,
): FieldError[] {
  if (!annotations) return []
  const errors: FieldError[] = []
  const compare = (noun: 'seccomp' | 'apparmor', key: string, field: Profile | undefined, owner: FieldPath): void => {
    const value = annotations[key]
    if (value === undefined || !field || !profileTypes.includes(field.type)) return
    const annotated = noun === 'seccomp' ? seccompProfileOf(value) : appArmorProfileOf(value)
    const path = owner.child('securityContext', noun === 'seccomp' ? 'seccompProfile' : 'appArmorProfile')
    if (annotated?.type !== field.type)
      errors.push(fieldForbidden(path.child('type'), `${noun} type in annotation and field must match`))
    else if (field.type === 'Localhost' && annotated.localhostProfile !== field.localhostProfile)
      errors.push(fieldForbidden(path.child('localhostProfile'), `${noun} profile in annotation and field must match`))
  }
  const containers = containersOf(spec, at)
  compare('seccomp', seccompPodKey, spec.securityContext?.seccompProfile, at)
  for (const { container, at: path } of containers)
    compare('seccomp', seccompPrefix + container.name, container.securityContext?.seccompProfile, path)
  if (spec.os?.name === 'windows') return errors
  for (const { container, at: path } of containers) {
    const field = container.securityContext?.appArmorProfile ?? spec.securityContext?.appArmorProfile
    compare('apparmor', appArmorPrefix + container.name, field, path)
  }
  return errors
}

/**
 * Copies a new pod's AppArmor annotations to its containers, and returns the deprecation warnings. KEP-24 planned to
 * stop this in 1.36, but every simulated release still does it. Mutates `pod`.
 */
export function copyAppArmorAnnotations({ metadata: { annotations }, spec }: Pod): string[] {
  if (!annotations || !spec || spec.os?.name === 'windows') return []
  const warnings: string[] = []
  for (const { container, at } of containersOf(spec, fieldPath('spec'))) {
    const key = appArmorPrefix + container.name
    const value = annotations[key]
    if (value === undefined || container.securityContext?.appArmorProfile) continue
    const profile = appArmorProfileOf(value)
    if (profile && appArmorErrors(profile, at).length === 0) {
      if (decodedEqual(profile, spec.securityContext?.appArmorProfile)) continue
      container.securityContext = { ...container.securityContext, appArmorProfile: profile }
    }
    warnings.push(`metadata.annotations[${key}]: deprecated since v1.30; use the "appArmorProfile" field instead`)
  }
  return warnings
}
