import { fieldInvalid, fieldPath, mustNotBeNegative } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { isValidPercent } from '../../../machinery/names.ts'

export function nonNegative(value: number, at: FieldPath): FieldError[] {
  return value < 0 ? [fieldInvalid(at, value, mustNotBeNegative)] : []
}

/** A count or a percentage, neither negative. */
export function nonNegativeIntOrPercent(value: number | string | undefined, at: FieldPath): FieldError[] {
  if (value === undefined) return []
  if (typeof value === 'number') return nonNegative(value, at)
  return isValidPercent(value).map((message) => fieldInvalid(at, value, message))
}

export function notMoreThan100Percent(value: number | string | undefined, at: FieldPath): FieldError[] {
  if (typeof value !== 'string' || !/^\d+%$/.test(value) || Number(value.slice(0, -1)) <= 100) return []
  return [fieldInvalid(at, value, 'must not be greater than 100%')]
}

/** Whether the value is unset, 0, `0%` or an invalid percentage. */
export function isZero(value: number | string | undefined): boolean {
  return value === undefined || value === 0 || (typeof value === 'string' && !/^0*[1-9]\d*%$/.test(value))
}

/** Status counts of a ReplicaSet or ReplicationController must be non-negative and must not exceed their totals. */
export function countErrors(status: {
  replicas?: number
  fullyLabeledReplicas?: number
  readyReplicas?: number
  availableReplicas?: number
  terminatingReplicas?: number
  observedGeneration?: number
}): FieldError[] {
  const at = fieldPath('status')
  const replicas = status.replicas ?? 0
  const errors: FieldError[] = []
  for (const field of [
    'replicas',
    'fullyLabeledReplicas',
    'readyReplicas',
    'availableReplicas',
    'observedGeneration',
    'terminatingReplicas',
  ] as const)
    errors.push(...nonNegative(status[field] ?? 0, at.child(field)))
  const more = (
    field: 'fullyLabeledReplicas' | 'readyReplicas' | 'availableReplicas',
    than: number,
    name: string,
  ): void => {
    if ((status[field] ?? 0) > than)
      errors.push(fieldInvalid(at.child(field), status[field] ?? 0, `cannot be greater than ${name}`))
  }
  more('fullyLabeledReplicas', replicas, 'status.replicas')
  more('readyReplicas', replicas, 'status.replicas')
  more('availableReplicas', replicas, 'status.replicas')
  more('availableReplicas', status.readyReplicas ?? 0, 'readyReplicas')
  return errors
}
