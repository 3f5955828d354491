import dagre from '@dagrejs/dagre'
import { linkKey, type Graph, type GraphNode } from './model.ts'

const cardHeight = 62
const cardGap = 12
/** A card has one more row, for the last pod or the count of the rest. */
export const podRowsMax = 8
/** Caps the cards, because layout time grows faster than linearly. */
const cardsMax = 150

/** The input of the layout. It excludes status, so that a status change moves no card. */
export interface Shape {
  readonly nodes: readonly { readonly id: string; readonly height: number }[]
  readonly links: readonly { readonly from: string; readonly to: string }[]
}

export interface Placement {
  readonly column: number
  readonly top: number
  readonly height: number
}

export interface Layout {
  readonly cards: ReadonlyMap<string, Placement>
  /** By a link's key, the gaps between cards through which it crosses other columns. */
  readonly passages: ReadonlyMap<string, readonly Placement[]>
  readonly columns: number
  readonly height: number
}

function heightOf({ reference, objects }: GraphNode): number {
  if (reference.kind !== 'Pod' || objects.length === 0) return cardHeight
  return 30 + 22 * Math.min(objects.length, podRowsMax + 1)
}

export function shapeOf({ nodes, edges }: Graph): Shape {
  const kept = nodes.slice(0, cardsMax)
  const order = new Map(kept.map(({ id }, index) => [id, index]))
  return {
    nodes: kept.map((node) => ({ id: node.id, height: heightOf(node) })),
    links: edges
      .filter(({ from, to }) => order.has(from) && order.has(to))
      .map(({ from, to }) => ({ from, to }))
      .sort((a, b) => order.get(a.to)! - order.get(b.to)!),
  }
}

/** Places cards in columns of unit width, which the picture stretches to its room. Links point right. */
export function layOut({ nodes, links }: Shape): Layout {
  const graph = new dagre.graphlib.Graph()
  graph.setGraph({ rankdir: 'LR', nodesep: cardGap, edgesep: 8, ranksep: 2 })
  const boxes = nodes.map(({ id, height }) => ({ id, height, width: 2, x: 0, y: 0 }))
  const lines = links.map((link) => ({ link, points: [] as { x: number; y: number }[] }))
  for (const box of boxes) graph.setNode(box.id, box)
  for (const line of lines) graph.setEdge(line.link.from, line.link.to, line)
  dagre.layout(graph)
  const columns = [...new Set(boxes.map(({ x }) => x))].sort((a, b) => a - b)
  const placed = ({ x, y, height = 0 }: { x: number; y: number; height?: number }): Placement => ({
    column: columns.indexOf(x),
    top: Math.round(y - height / 2),
    height,
  })
  const cards = new Map(boxes.map((box) => [box.id, placed(box)]))
  const passages = new Map(
    lines.map(({ link, points }) => {
      const inner = points.slice(1, -1).map(placed)
      return [linkKey(link), inner.filter(({ column }) => column >= 0)]
    }),
  )
  const all = [...cards.values(), ...[...passages.values()].flat()]
  return { cards, passages, columns: columns.length, height: Math.max(...all.map(({ top, height }) => top + height)) }
}
