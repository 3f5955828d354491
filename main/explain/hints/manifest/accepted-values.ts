/** Finds the values that a built-in kind's validation accepts in a field, where its error does not list them. */
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import type { FieldError } from '../../../api/machinery/field-error.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { definitionNames, fieldOf } from '../../../api/machinery/schema.ts'
import type { DiscoveredResource } from '../base/cluster-state.ts'
import { validationErrors } from '../base/validation.ts'

/** Each candidate costs a validation. A name such as `type` has too many to tell anything. */
const candidatesMax = 12

/** Tries a word in place of the refused one. It replaces each copy, because a default may have made some. */
function acceptedAmong(
  resource: DiscoveredResource,
  object: KubeObject,
  { field, badValue }: FieldError,
  words: readonly string[],
): string[] {
  if (!resource.builtIn || typeof badValue !== 'string' || !/^[a-z=!]+$/i.test(badValue)) return []
  const json = JSON.stringify(object)
  const isAccepted = (word: string): boolean => {
    const changed: unknown = JSON.parse(json, (_, value: unknown) => (value === badValue ? word : value))
    return !validationErrors(resource, changed).some((error) => error.field === field)
  }
  // The error may come from admission, which a trial does not run.
  return isAccepted(badValue) ? [] : words.filter(isAccepted)
}

/** Finds the refused word with other capitals, as `None` for `none`. */
export function acceptedSpelling(
  resource: DiscoveredResource,
  object: KubeObject,
  error: FieldError,
): string | undefined {
  const typed = String(error.badValue)
  return acceptedAmong(resource, object, error, [capitalized(typed.toLowerCase()), typed.toUpperCase()])[0]
}

/** Tries the values that the API declares for any field of this name. Some fields, like a label selector's, declare none. */
export function acceptedValues(
  resource: DiscoveredResource,
  object: KubeObject,
  error: FieldError,
): string[] | undefined {
  const name = /\w*$/.exec(error.field)![0]
  const declared = [...new Set(definitionNames().flatMap((each) => fieldOf(each, name)?.enum ?? []))].sort()
  if (declared.length < 2 || declared.length > candidatesMax) return undefined
  // A field that takes a made-up word has no fixed values.
  const madeUp = ['Xyzzy', 'xyzzy']
  const accepted = acceptedAmong(resource, object, error, [...declared, ...madeUp])
  return accepted.length > 1 && !accepted.some((word) => madeUp.includes(word)) ? accepted : undefined
}
