/** Validation of app, init and ephemeral containers. */
import type { Container, EphemeralContainer, PodSpec, Volume } from '../../../generated/types.ts'
import {
  fieldDuplicate,
  fieldForbidden,
  fieldInvalid,
  fieldNotFound,
  fieldNotSupported,
  fieldRequired,
} from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { isDns1123Label } from '../../../machinery/names.ts'
import { envErrors, envFromErrors } from './env-validation.ts'
import { deviceErrors, mountErrors } from './mount-validation.ts'
import { containerPortErrors, hostPortErrors } from '../fields/port-validation.ts'
import { lifecycleErrors } from './probe-validation.ts'
import { claimNameErrors } from '../pod/resource-claim-references.ts'
import { resourceErrors } from '../resources/resource-validation.ts'
import { initRestartErrors, resizePolicyErrors, restartErrors } from './restart-validation.ts'
import { securityContextErrors } from './security-context-validation.ts'
import { isServed } from '../../serving-release.ts'

const pullPolicies = ['Always', 'IfNotPresent', 'Never']
const messagePolicies = ['File', 'FallbackToLogsOnError']

/** The pod-level data that container validation needs. */
export interface PodContext {
  /** The valid volumes, by name. */
  readonly volumes: ReadonlyMap<string, Volume>
  /** Names of the pod's resource claims. */
  readonly claims: ReadonlySet<string>
  readonly restartPolicy: string | undefined
  readonly gracePeriodSeconds: number
  readonly hostUsers: boolean
}

function commonErrors(container: Container | EphemeralContainer, podContext: PodContext, at: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  if (!container.name) errors.push(fieldRequired(at.child('name')))
  else
    for (const message of isDns1123Label(container.name))
      errors.push(fieldInvalid(at.child('name'), container.name, message))
  if (!container.image) errors.push(fieldRequired(at.child('image')))
  oneOf(container.terminationMessagePolicy, messagePolicies, at.child('terminationMessagePolicy'), errors)
  append(errors, containerPortErrors(container.ports, at.child('ports')))
  append(errors, envErrors(container.env, at.child('env')))
  append(errors, envFromErrors(container.envFrom, at.child('envFrom')))
  append(errors, mountErrors(container, podContext.volumes, at.child('volumeMounts')))
  append(errors, deviceErrors(container, podContext.volumes, at.child('volumeDevices')))
  oneOf(container.imagePullPolicy, pullPolicies, at.child('imagePullPolicy'), errors)
  append(errors, resourceErrors(container.resources, at.child('resources')))
  append(errors, claimNameErrors(container.resources?.claims, podContext.claims, at.child('resources', 'claims')))
  append(errors, resizePolicyErrors(container.resizePolicy, podContext.restartPolicy, at.child('resizePolicy')))
  append(errors, securityContextErrors(container.securityContext, at.child('securityContext'), podContext.hostUsers))
  return errors
}

/** Only pods are checked, because templates may hold a blank image for a tool to fill in. */
export function imageSpaceErrors({ image = '' }: Pick<Container, 'image'>, at: FieldPath): FieldError[] {
  return image === image.trim()
    ? []
    : [fieldInvalid(at.child('image'), image, 'must not have leading or trailing whitespace')]
}

function append(errors: FieldError[], more: readonly FieldError[]): void {
  if (more.length > 0) errors.push(...more)
}

function oneOf(value: string | undefined, allowed: readonly string[], at: FieldPath, errors: FieldError[]): void {
  if (!value) errors.push(fieldRequired(at))
  else if (!allowed.includes(value)) errors.push(fieldNotSupported(at, value, allowed))
}

export function containersErrors(
  containers: readonly Container[] | undefined,
  podContext: PodContext,
  path: FieldPath,
): FieldError[] {
  if (!containers?.length) return [fieldRequired(path)]
  const errors: FieldError[] = []
  const names = new Set<string>()
  for (const [index, container] of containers.entries()) {
    const at = path.index(index)
    append(errors, commonErrors(container, podContext, at))
    if (names.has(container.name)) errors.push(fieldDuplicate(at.child('name'), container.name))
    names.add(container.name)
    append(errors, lifecycleErrors(container, podContext.gracePeriodSeconds, at))
    append(errors, restartErrors(container, at))
  }
  append(errors, hostPortErrors(containers, path))
  return errors
}

const appOnly = ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const

/** Init containers with restartPolicy Always are sidecars, and may have probes. */
export function initContainersErrors(
  containers: readonly Container[] | undefined,
  regular: readonly Container[] | undefined,
  podContext: PodContext,
  path: FieldPath,
): FieldError[] {
  if (!containers) return []
  const errors: FieldError[] = []
  const names = new Set((regular ?? []).map((container) => container.name))
  for (const [index, container] of containers.entries()) {
    const at = path.index(index)
    append(errors, commonErrors(container, podContext, at))
    append(errors, initRestartErrors(container, at))
    if (names.has(container.name)) errors.push(fieldDuplicate(at.child('name'), container.name))
    else if (container.name) names.add(container.name)
    if (container.ports) append(errors, hostPortErrors([container], path))
    if (container.restartPolicy === 'Always')
      append(errors, lifecycleErrors(container, podContext.gracePeriodSeconds, at))
    else
      for (const field of appOnly)
        if (container[field] !== undefined)
          errors.push(
            fieldForbidden(at.child(field), 'may not be set for init containers without restartPolicy=Always'),
          )
    if (container.restartPolicy === 'Always' || !isServed({ since: '1.36' })) continue
    for (const [i, { restartPolicy }] of (container.resizePolicy ?? []).entries()) {
      if (restartPolicy === 'RestartContainer')
        errors.push(
          fieldInvalid(
            at.child('resizePolicy').index(i).child('restartPolicy'),
            restartPolicy,
            "must not be set to 'RestartContainer' for non-sidecar initContainers",
          ),
        )
    }
  }
  return errors
}

const notEphemeral = [
  'ports',
  'livenessProbe',
  'readinessProbe',
  'startupProbe',
  'lifecycle',
  'resizePolicy',
  'restartPolicy',
  'restartPolicyRules',
] as const

/** Ephemeral containers need unique names and cannot have ports, probes, lifecycle hooks or resources. */
export function ephemeralContainersErrors(spec: PodSpec, podContext: PodContext, path: FieldPath): FieldError[] {
  if (!spec.ephemeralContainers?.length) return []
  const errors: FieldError[] = []
  const own = new Set([...(spec.containers ?? []), ...(spec.initContainers ?? [])].map((container) => container.name))
  const names = new Set(own)
  for (const [index, container] of spec.ephemeralContainers.entries()) {
    const at = path.index(index)
    append(errors, commonErrors(container, podContext, at))
    append(errors, imageSpaceErrors(container, at))
    if (names.has(container.name)) errors.push(fieldDuplicate(at.child('name'), container.name))
    names.add(container.name)
    if (container.targetContainerName && !own.has(container.targetContainerName))
      errors.push(fieldNotFound(at.child('targetContainerName'), container.targetContainerName))
    for (const field of notEphemeral) {
      const value = container[field]
      if (value !== undefined && !(Array.isArray(value) && value.length === 0))
        errors.push(fieldForbidden(at.child(field), 'cannot be set for an Ephemeral Container'))
    }
    if (container.resources && Object.keys(container.resources).length > 0)
      errors.push(fieldForbidden(at.child('resources'), 'cannot be set for an Ephemeral Container'))
    for (const [i, mount] of (container.volumeMounts ?? []).entries()) {
      if (mount.subPath)
        errors.push(
          fieldForbidden(
            at.child('volumeMounts').index(i).child('subPath'),
            'cannot be set for an Ephemeral Container',
          ),
        )
      if (mount.subPathExpr)
        errors.push(
          fieldForbidden(
            at.child('volumeMounts').index(i).child('subPathExpr'),
            'cannot be set for an Ephemeral Container',
          ),
        )
    }
  }
  return errors
}
