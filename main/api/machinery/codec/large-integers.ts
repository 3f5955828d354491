/** Objects hold numbers as doubles, where Kubernetes has 64-bit integers. These find the ones that may have lost digits. */
import type { Note } from '../../../kernel/not-simulated.ts'

export const largeIntegerNote: Note = {
  feature: 'an integer of 2^53 or more',
  instead: 'the object is refused; use a smaller number or a string',
  manual: 'limits.md#input-limits',
}

/** Past 2^63, Kubernetes has a double too. */
export const isLargeInteger = (value: unknown): value is number =>
  typeof value === 'number' && Math.abs(value) >= 2 ** 53 && Math.abs(value) <= 2 ** 63

/** The fields of each kind that lose nothing as doubles. */
const doubles: ReadonlyMap<string | undefined, readonly string[]> = new Map([
  // A schema's bounds are doubles in Kubernetes too.
  ['CustomResourceDefinition', ['maximum', 'minimum', 'multipleOf']],
  // This time in nanoseconds comes from the lab's clock, which has no more digits.
  ['VolumeSnapshotContent', ['creationTime']],
])

/** Returns the path of a large integer in `object`. One that `stored` has too is accepted, so that it can be updated. */
export function largeIntegerPath(kind: string | undefined, object: unknown, stored?: unknown): string | undefined {
  const exempt = doubles.get(kind) ?? []
  const isNew = (value: number): boolean => find(stored, exempt, (each) => each === value) === undefined
  return find(object, exempt, isNew)?.replace(/^\./, '')
}

function find(value: unknown, exempt: readonly string[], isWanted: (value: number) => boolean): string | undefined {
  if (typeof value !== 'object' || value === null) return isLargeInteger(value) && isWanted(value) ? '' : undefined
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index++) {
      const rest = find(value[index], exempt, isWanted)
      if (rest !== undefined) return `[${index}]${rest}`
    }
    return undefined
  }
  for (const key in value) {
    const item = (value as Record<string, unknown>)[key]
    // Managed fields are large, and have no numbers.
    if (typeof item === 'string' || key === 'fieldsV1') continue
    const rest = find(item, exempt, isWanted)
    if (rest !== undefined && !(rest === '' && exempt.includes(key))) return `.${key}${rest}`
  }
  return undefined
}
