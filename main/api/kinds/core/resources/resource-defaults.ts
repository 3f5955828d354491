import type { PersistentVolumeClaim } from '../../../generated/types.ts'
import { memoize } from '../../../machinery/memoize.ts'
import { canonicalQuantity, type ResourceList } from '../../../machinery/quantity.ts'

const knownCanonical = memoize(canonicalQuantity, 2000)

/** The canonical form of a quantity, cached: `1000m` -> `1`, `0.5` -> `500m`. */
export function canonical(text: string | number): string {
  return knownCanonical(String(text))
}

/** Canonicalizes the quantities of a resource list in place. */
export function canonicalizeResources(list: { [resource: string]: string } | undefined): void {
  for (const name in list) {
    const result = canonical(list[name] as string)
    if (result !== list[name]) list[name] = result
  }
}

export function claimResourceLists({
  spec,
  status,
}: Pick<PersistentVolumeClaim, 'spec' | 'status'>): (ResourceList | undefined)[] {
  return [spec?.resources?.requests, spec?.resources?.limits, status?.capacity, status?.allocatedResources]
}
