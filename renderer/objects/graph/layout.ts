import dagre from '@dagrejs/dagre'
import type { Graph, GraphNode } from './model.ts'

const cardHeight = 62
const cardGap = 12
const gridColumnsMax = 4
/** The space above a row of dependencies, in which their links run. */
export const busHeight = 38
export const podRowsMax = 8
/** Caps the cards, because layout time grows faster than linearly. */
const cardsMax = 150

/** The input of the layout. It excludes status, so that a status change moves no card. */
export interface Shape {
  readonly nodes: readonly { readonly id: string; readonly height: number; readonly dependency: boolean }[]
  /** Pairs of left and right card IDs. */
  readonly links: readonly (readonly [string, string])[]
}

export interface Placement {
  readonly column: number
  readonly top: number
  readonly height: number
}

export interface Layout {
  readonly cards: ReadonlyMap<string, Placement>
  readonly columns: number
  readonly height: number
}

function heightOf({ reference, objects }: GraphNode): number {
  if (reference.kind !== 'Pod' || objects.length === 0) return cardHeight
  return 30 + 22 * Math.min(objects.length, podRowsMax + 1)
}

export function shapeOf({ nodes, edges, leftToRight }: Graph): Shape {
  const used = new Set(edges.filter(({ type }) => type === 'uses').map(({ to }) => to))
  const kept = nodes.slice(0, cardsMax)
  const order = new Map(kept.map(({ id }, index) => [id, index]))
  return {
    nodes: kept.map((node) => ({ id: node.id, height: heightOf(node), dependency: used.has(node.id) })),
    links: edges
      .filter(({ from, to }) => order.has(from) && order.has(to))
      // Owners are placed to the right of their dependents, which puts pods in the middle.
      .map(({ from, to, type }) =>
        !leftToRight && (type === 'owns' || type === 'scales') ? ([to, from] as const) : ([from, to] as const),
      )
      .sort((a, b) => order.get(a[1])! - order.get(b[1])!),
  }
}

/** Places cards in columns of unit width, which the view stretches to the space it has. */
export function layOut({ nodes, links }: Shape): Layout {
  if (links.length === 0) return layOutGrid(nodes)
  // Dependencies go in rows below. Among the owners, their links would cross all others during a rollout.
  const dependencies = new Set(nodes.filter(({ dependency }) => dependency).map(({ id }) => id))
  const flow = layOutFlow({
    nodes: nodes.filter(({ dependency }) => !dependency),
    links: links.filter((ends) => !ends.some((id) => dependencies.has(id))),
  })
  const columns = Math.max(flow.columns, Math.min(dependencies.size, 4))
  const rows: string[][] = []
  const placed = new Set<string>()
  for (const [user, id] of links) {
    if (dependencies.has(user) || !dependencies.has(id)) continue
    // Keeps a PersistentVolumeClaim beside its volume.
    const chain = [id, ...links.filter(([from]) => from === id).map(([, to]) => to)].filter((each) => !placed.has(each))
    for (const each of chain) placed.add(each)
    if (rows.length === 0 || rows.at(-1)!.length + chain.length > columns) rows.push([])
    rows.at(-1)!.push(...chain)
  }
  const cards = new Map(flow.cards)
  let { height } = flow
  for (const row of rows) {
    const first = Math.ceil((columns - row.length) / 2)
    row.forEach((id, index) => cards.set(id, { column: first + index, top: height + busHeight, height: cardHeight }))
    height += busHeight + cardHeight
  }
  return { cards, columns, height }
}

/** Lays out unlinked cards, which all have the same height. */
function layOutGrid(nodes: Shape['nodes']): Layout {
  const columns = Math.min(nodes.length, gridColumnsMax)
  const cards = nodes.map(({ id, height }, index): [string, Placement] => [
    id,
    { column: index % columns, top: Math.floor(index / columns) * (height + cardGap), height },
  ])
  const [, last] = cards.at(-1)!
  return { cards: new Map(cards), columns, height: last.top + last.height }
}

function layOutFlow({ nodes, links }: Shape): Layout {
  const graph = new dagre.graphlib.Graph()
  graph.setGraph({ rankdir: 'LR', nodesep: cardGap, edgesep: 4, ranksep: 2 })
  const boxes = nodes.map(({ id, height }) => ({ id, height, width: 2, x: 0, y: 0 }))
  for (const box of boxes) graph.setNode(box.id, box)
  for (const [left, right] of links) graph.setEdge(left, right, {})
  dagre.layout(graph)
  const columns = [...new Set(boxes.map(({ x }) => x))].sort((a, b) => a - b)
  return {
    cards: new Map(
      boxes.map(({ id, x, y, height }) => [
        id,
        { column: columns.indexOf(x), top: Math.round(y - height / 2), height },
      ]),
    ),
    columns: columns.length,
    height: Math.max(...boxes.map(({ y, height }) => y + height / 2)),
  }
}
