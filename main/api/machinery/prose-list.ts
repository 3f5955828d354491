import { joined, type Prose, type SameText } from '../../text/marked-text.ts'

/** `a, b and c`, or `a, b, c and 4 more`. */
export function proseList<T extends Prose>(
  items: readonly T[],
  max = 3,
  conjunction: 'and' | 'or' = 'and',
): SameText<T> {
  const shown = (items.length > max ? [...items.slice(0, max), `${items.length - max} more`] : items) as readonly T[]
  if (shown.length < 2) return joined(shown, '')
  return joined([joined(shown.slice(0, -1), ', ') as T, shown.at(-1)!], ` ${conjunction} `)
}
