/** Validation of resource requests and limits. */
import type { ResourceRequirements } from '../../../generated/types.ts'
import {
  fieldForbidden,
  fieldInvalid,
  fieldNotSupported,
  fieldRequired,
  mustNotBeNegative,
} from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { bytesOf, compareQuantities, cpuMillis, floatOf, parseQuantity } from '../../../machinery/quantity.ts'
import type { Quantity } from '../../../machinery/quantity.ts'
import {
  containerResourceNameErrors,
  isHugePages,
  isIntegerResource,
  mayOvercommit,
  resourceNameErrors,
} from './resource-names.ts'

const standard = new Set(['cpu', 'memory', 'ephemeral-storage'])

const podLevel = ['cpu', 'hugepages-', 'memory']

function nameErrors(name: string, at: FieldPath, owner: 'container' | 'pod'): FieldError[] {
  if (owner === 'pod') {
    const errors = resourceNameErrors(name, at)
    return errors.length > 0 || podLevel.includes(name) || isHugePages(name)
      ? errors
      : [fieldNotSupported(at, name, podLevel)]
  }
  return standard.has(name) || isHugePages(name) ? [] : containerResourceNameErrors(name, at)
}

function amountErrors(name: string, amount: string, at: FieldPath): FieldError[] {
  if (standard.has(name)) {
    // Fast path for common quantities, without bigint arithmetic.
    const value = name === 'cpu' ? cpuMillis(amount) : bytesOf(amount)
    return value < 0 ? [fieldInvalid(at, amount, mustNotBeNegative)] : []
  }
  const quantity = parseQuantity(amount)
  if (!quantity) return []
  if (quantity.nano < 0n) return [fieldInvalid(at, amount, mustNotBeNegative)]
  if (isIntegerResource(name) && !Number.isInteger(floatOf(quantity)))
    return [fieldInvalid(at, amount, 'must be an integer')]
  return isHugePages(name) && !isWholePages(name, quantity)
    ? [fieldInvalid(at, amount, `${amount} is not positive integer multiple of ${name}`)]
    : []
}

/** Whether the quantity is a multiple of the page size in the name, such as `hugepages-2Mi`. */
function isWholePages(name: string, amount: Quantity): boolean {
  const page = parseQuantity(name.slice('hugepages-'.length))?.nano ?? 0n
  return page > 0n && page % 1_000_000_000n === 0n && amount.nano % page === 0n
}

export function resourceErrors(
  resources: ResourceRequirements | undefined,
  at: FieldPath,
  owner: 'container' | 'pod' = 'container',
): FieldError[] {
  if (!resources) return []
  const { limits, requests } = resources
  const errors: FieldError[] = []
  let hasBasic = false
  let hasHugePages = false
  for (const name in limits) {
    const path = at.child('limits').key(name)
    errors.push(...nameErrors(name, path, owner), ...amountErrors(name, limits[name] as string, path))
    hasBasic ||= name === 'cpu' || name === 'memory'
    hasHugePages ||= isHugePages(name)
  }
  for (const name in requests) {
    const path = at.child('requests').key(name)
    const request = requests[name] as string
    errors.push(...nameErrors(name, path, owner), ...amountErrors(name, request, path))
    hasBasic ||= name === 'cpu' || name === 'memory'
    hasHugePages ||= isHugePages(name)
    const limit = limits?.[name]
    if (limit === undefined) {
      if (!mayOvercommit(name))
        errors.push(fieldRequired(at.child('limits'), 'Limit must be set for non overcommitable resources'))
    } else if (limit !== request) {
      const order = compared(request, limit)
      if (order !== 0 && !mayOvercommit(name))
        errors.push(fieldInvalid(at.child('requests'), request, `must be equal to ${name} limit of ${limit}`))
      else if (order > 0)
        errors.push(
          fieldInvalid(at.child('requests'), request, `must be less than or equal to ${name} limit of ${limit}`),
        )
    }
  }
  if (hasHugePages && !hasBasic) errors.push(fieldForbidden(at, 'HugePages require cpu or memory'))
  return errors
}

function compared(a: string, b: string): number {
  const [left, right] = [parseQuantity(a), parseQuantity(b)]
  return left && right ? compareQuantities(left, right) : 0
}
