import dagre from '@dagrejs/dagre'
import { outsideId } from '../../../../main/explain/application/application.ts'
import { groupBy } from '../../../../main/explain/objects/group-by.ts'
import type { Point, Shape, ShapeCard } from './shape.ts'

/** A namespace as the layered layout would draw it, given all the room. */
export interface Flow {
  readonly namespace: string
  /** From the outside to the data. Those without lines come last. */
  readonly cards: readonly ShapeCard[]
  /** Its layers, and the cards in the fullest. */
  readonly depth: number
  readonly breadth: number
}

/** Dagre's time grows faster than the graph. The lines beyond these do not shape the picture. */
const linesMax = 200

/** The namespaces, from the outside to the data. */
export function flowsOf({ cards, lines }: Shape): Flow[] {
  const graph = new dagre.graphlib.Graph()
  graph.setGraph({ rankdir: 'LR', nodesep: 1, edgesep: 1, ranksep: 2 })
  const nodes = new Map<string, Point>()
  for (const { from, to } of lines.slice(0, linesMax)) {
    for (const id of [from, to].filter((each) => !nodes.has(each))) {
      const node = { width: 2, height: 2, x: 0, y: 0 }
      nodes.set(id, node)
      graph.setNode(id, node)
    }
    graph.setEdge(from, to, { weight: from === outsideId ? 4 : 1 })
  }
  if (nodes.size > 0) dagre.layout(graph)

  const last = { x: Number.MAX_SAFE_INTEGER, y: 0 }
  const at = ({ id }: ShapeCard): Point => nodes.get(id) ?? last
  const entered = new Set(lines.flatMap(({ from, to }) => (from === outsideId ? to : [])))
  const flows = [...groupBy(cards, ({ namespace }) => [namespace])].map(([namespace, all]) => {
    const linked = all.filter(({ id }) => nodes.has(id))
    const layers = [...groupBy(linked, (card) => [String(at(card).x)]).values()]
    return {
      namespace,
      cards: all.toSorted((a, b) => at(a).x - at(b).x || at(a).y - at(b).y),
      depth: layers.length,
      breadth: Math.max(0, ...layers.map(({ length }) => length)),
      isEntered: all.some(({ id }) => entered.has(id)),
      position: linked.length > 0 ? linked.reduce((sum, card) => sum + at(card).x, 0) / linked.length : last.x,
    }
  })
  return flows.sort(
    (a, b) => Number(b.isEntered) - Number(a.isEntered) || a.position - b.position || b.cards.length - a.cards.length,
  )
}
