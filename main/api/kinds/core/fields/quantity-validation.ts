import { fieldInvalid, mustNotBeNegative } from '../../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../../machinery/field-error.ts'
import { parseQuantity, valueOf } from '../../../machinery/quantity.ts'
import { isIntegerResource } from '../resources/resource-names.ts'

export function nonNegativeQuantity(text: string, at: FieldPath): FieldError[] {
  const quantity = parseQuantity(text)
  return quantity && quantity.nano < 0n ? [fieldInvalid(at, text, mustNotBeNegative)] : []
}

export function positiveQuantity(text: string, at: FieldPath): FieldError[] {
  const quantity = parseQuantity(text)
  return quantity && quantity.nano <= 0n ? [fieldInvalid(at, text, 'must be greater than zero')] : []
}

/** The quantity must be non-negative, and an integer for integer resources. */
export function resourceAmountErrors(resource: string, text: string, at: FieldPath): FieldError[] {
  const errors = nonNegativeQuantity(text, at)
  const quantity = parseQuantity(text)
  if (quantity && isIntegerResource(resource) && quantity.nano % 1_000_000_000n !== 0n)
    errors.push(fieldInvalid(at, text, 'must be an integer'))
  return errors
}

/** The quantity must be non-negative. As in upstream, the error shows its integer value. */
export function basicResourceErrors(text: string, at: FieldPath): FieldError[] {
  const quantity = parseQuantity(text)
  if (!quantity) return []
  const value = valueOf(quantity)
  return value < 0 ? [fieldInvalid(at, value, 'must be a valid resource quantity')] : []
}
