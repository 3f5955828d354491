import { memoize } from '../../machinery/memoize.ts'
import { canonicalQuantity } from '../../machinery/quantity.ts'

const knownCanonical = memoize(canonicalQuantity, 2000)

/** A quantity in the text that Go would write: `1000m` -> `1`, `0.5` -> `500m`. Remembers what it has seen. */
export function canonical(text: string | number): string {
  return knownCanonical(String(text))
}

/** Puts the amounts of a resource list in canonical form. May change `list`. */
export function canonicalizeResources(list: { [resource: string]: string } | undefined): void {
  for (const name in list) {
    const made = canonical(list[name] as string)
    if (made !== list[name]) list[name] = made
  }
}
