const conjunction = new Intl.ListFormat('en-GB', { type: 'conjunction' })

/** `a, b and c`, or `a, b, c and 4 more`. */
export function listText(items: readonly string[], max = 3): string {
  return conjunction.format(items.length > max + 1 ? [...items.slice(0, max), `${items.length - max} more`] : items)
}
