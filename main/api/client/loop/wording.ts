/** Helpers for the sentences in which loops give their reasons. */

const namesMax = 3

export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

/** `a, b and c`, or `a, b, c and 4 more`. */
export function listed(names: readonly string[]): string {
  const shown = names.length > namesMax ? [...names.slice(0, namesMax), `${names.length - namesMax} more`] : names
  return shown.length > 1 ? `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}` : (shown[0] ?? '')
}

export const namesOf = (objects: readonly { readonly metadata: { readonly name: string } }[]): string =>
  listed(objects.map(({ metadata }) => metadata.name))

export const goneReason = (kind: string): string => `The ${kind} is no longer in the cache, so there is nothing to do.`

export const deletingReason = (kind: string): string => `The ${kind} is being deleted, so its pods are left alone.`

export const expectationsReason =
  'The cache does not yet show the pods that it last created or deleted, so it waits rather than repeat that.'
