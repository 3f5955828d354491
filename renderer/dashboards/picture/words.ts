import { proseList } from '../../../main/api/machinery/prose-list.ts'
import type { Prose, SameText } from '../../../main/text/marked-text.ts'

/** `a, b and c`, or `a, b, c and 4 more`. A single further item is named, since counting it takes as much room. */
export const listText = <T extends Prose>(items: readonly T[], max = 3): SameText<T> =>
  proseList(items, items.length === max + 1 ? max + 1 : max)
