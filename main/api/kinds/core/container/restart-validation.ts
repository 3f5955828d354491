/** Validation of container restart and resize policies. */
import type { Container, ContainerResizePolicy } from '../../../generated/types.ts'
import {
  fieldDuplicate,
  fieldForbidden,
  fieldInvalid,
  fieldNotSupported,
  fieldRequired,
  fieldTooLong,
  fieldTooMany,
} from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { isGateOn, isServed } from '../../serving-release.ts'

const policies = ['Always', 'Never', 'OnFailure']
const operators = ['In', 'NotIn']
const rulesMax = 20
const exitCodesMax = 255

type Restart = Pick<Container, 'restartPolicy' | 'restartPolicyRules'>

const missing = 'must specify restartPolicy when restart rules are used'

const tooMany = (at: FieldPath, count: number, countMax: number): FieldError =>
  isServed({ since: '1.36' }) ? fieldTooMany(at, count, countMax) : fieldTooLong(at, countMax)

/** Validates a container's restartPolicy and restartPolicyRules. */
export function restartErrors({ restartPolicy, restartPolicyRules: rules = [] }: Restart, at: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  if (restartPolicy === undefined) {
    if (rules.length === 0) return errors
    errors.push(fieldRequired(at.child('restartPolicy'), missing))
  } else if (!policies.includes(restartPolicy))
    errors.push(fieldNotSupported(at.child('restartPolicy'), restartPolicy, policies))
  if (rules.length > rulesMax) errors.push(tooMany(at.child('restartPolicyRules'), rules.length, rulesMax))
  const actions = isGateOn('RestartAllContainersOnContainerExits') ? ['Restart', 'RestartAllContainers'] : ['Restart']
  for (const [index, { action = '', exitCodes }] of rules.entries()) {
    const path = at.child('restartPolicyRules').index(index)
    if (!actions.includes(action)) errors.push(fieldNotSupported(path.child('action'), action, actions))
    if (!exitCodes) errors.push(fieldRequired(path.child('exitCodes'), 'must be specified'))
    else {
      if (!operators.includes(exitCodes.operator ?? ''))
        errors.push(fieldNotSupported(path.child('exitCodes', 'operator'), exitCodes.operator ?? '', operators))
      const count = exitCodes.values?.length ?? 0
      if (count > exitCodesMax) errors.push(tooMany(path.child('exitCodes', 'values'), count, exitCodesMax))
    }
  }
  return errors
}

/** An init container's rules are validated only if it has a restartPolicy. */
export function initRestartErrors(container: Restart, at: FieldPath): FieldError[] {
  const hasRules = Boolean(container.restartPolicyRules?.length)
  if (container.restartPolicy === 'Always' && hasRules && !isGateOn('RestartAllContainersOnContainerExits')) {
    const detail = 'restartPolicyRules are not allowed for init containers with restart policy Always'
    return [fieldForbidden(at.child('restartPolicyRules'), detail)]
  }
  if (container.restartPolicy !== undefined) return restartErrors(container, at)
  return hasRules ? [fieldRequired(at.child('restartPolicy'), missing)] : []
}

const resizable = ['cpu', 'memory']
const resizes = ['NotRequired', 'RestartContainer']

/** Upstream reports all resize policy errors at one path, without an index. */
export function resizePolicyErrors(
  list: readonly ContainerResizePolicy[] | undefined,
  podRestartPolicy: string | undefined,
  at: FieldPath,
): FieldError[] {
  if (!list) return []
  const errors: FieldError[] = []
  const names = new Set<string>()
  const owner = isServed({ since: '1.36' }) ? 'pod ' : ''
  const oneOf = (value: string, allowed: readonly string[]): void => {
    if (value === '') errors.push(fieldRequired(at))
    else if (!allowed.includes(value)) errors.push(fieldNotSupported(at, value, allowed))
  }
  for (const [index, { resourceName = '', restartPolicy = '' }] of list.entries()) {
    if (names.has(resourceName)) errors.push(fieldDuplicate(at.index(index), resourceName))
    names.add(resourceName)
    oneOf(resourceName, resizable)
    oneOf(restartPolicy, resizes)
    if (podRestartPolicy === 'Never' && restartPolicy !== 'NotRequired')
      errors.push(fieldInvalid(at, restartPolicy, `must be 'NotRequired' when ${owner}\`restartPolicy\` is 'Never'`))
  }
  return errors
}
