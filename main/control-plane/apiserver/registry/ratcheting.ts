/**
 * Keeps workloads running that an earlier release stored under fewer rules. What a stored object already has stays
 * allowed in its updates, and in the objects that its controller creates from it.
 */
import type { Strategy } from '../../../api/kinds/kind.ts'
import { fieldErrorBody, fieldErrorText, type FieldError } from '../../../api/machinery/field-error.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { roundToMillis } from '../../../api/machinery/quantity.ts'

export interface Precedent {
  readonly object: KubeObject
  readonly strategy: Strategy<KubeObject>
}

/** Finds the stored object on update, or the stored controller on create. Called only when it would matter. */
export type FindPrecedent = () => Precedent | undefined

/** A template's errors recur at other paths in the objects made from it, and a StatefulSet renumbers volumes. */
const templatePrefix = /^(?:spec\.jobTemplate\.)?(?:spec\.template\.)?(?:metadata\.)?/
const inheritedText = (error: FieldError): string =>
  `${error.field.replace(templatePrefix, '').replace(/^spec\.volumes\[\d+\]/, '')}: ${fieldErrorBody(error)}`

/** Returns the errors that the precedent does not have, and warns about the others. */
export function newErrors(
  object: KubeObject,
  errors: FieldError[],
  findPrecedent: FindPrecedent,
  warn: (text: string) => void,
): FieldError[] {
  const precedent = errors.length > 0 ? findPrecedent() : undefined
  if (!precedent?.strategy.ratchets) return errors
  const textOf = precedent.object.kind === object.kind ? fieldErrorText : inheritedText
  const stored = new Set(precedent.strategy.validate?.(precedent.object).map(textOf))
  return errors.filter((error) => {
    if (!stored.has(textOf(error))) return true
    warn(`${fieldErrorText(error)} (allowed only because an earlier release stored it)`)
    return false
  })
}

/**
 * Rounds resource amounts up to thousandths, in place. Stored amounts are left alone: rounding them would change an
 * immutable spec, or make a ReplicaSet's template differ from its Deployment's.
 */
export function roundAmounts(object: KubeObject, strategy: Strategy<KubeObject>, findPrecedent: FindPrecedent): void {
  for (const list of strategy.resourceLists?.(object) ?? []) {
    for (const name in list) {
      const amount = list[name]!
      const rounded = roundToMillis(amount)
      if (rounded === amount) continue
      const precedent = findPrecedent()
      const stored = precedent?.strategy.resourceLists?.(precedent.object)
      if (!stored?.some((each) => each?.[name] === amount)) list[name] = rounded
    }
  }
}
