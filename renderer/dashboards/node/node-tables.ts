/** What the tables share that can list one node or all nodes. */
import { countText } from '../../../main/text/number.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'

export type OnNode<Row> = Row & { readonly node: string }

/** Adds the column that names the node, if the rows are of all nodes. It takes the room of the columns titled `details`. */
export function withNodeColumn<Row extends OnNode<object>>(
  columns: readonly DataColumn<Row>[],
  isAll: boolean,
  details: readonly string[] = [],
): readonly DataColumn<Row>[] {
  if (!isAll) return columns
  return [
    { title: 'Node', text: ({ node }) => node, whole: true },
    ...columns.filter(({ title }) => !details.includes(title)),
  ]
}

/** `3 on worker-1, none on worker-2`. */
export const perNodeText = <View extends OnNode<object>>(
  views: readonly View[],
  countOf: (view: View) => number,
): string => views.map((view) => `${countOf(view) > 0 ? countText(countOf(view)) : 'none'} on ${view.node}`).join(', ')

/** A panel's note, in which the missing nodes come first because its end can be cut. */
export const noteText = (gap: string | undefined, text: string): string => (gap ? `${gap} ${text}` : text)
