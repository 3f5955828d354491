import type { Block, Grid, Point, Size, StoredArrangement } from '../../../../preload/contract/picture.ts'
import type { Rect } from '../../canvas/geometry.ts'

export type { Block, Grid, Point, Size }

export interface ShapeCard {
  readonly id: string
  readonly namespace: string
  /** Entries stand at the left, and what keeps data at the right. */
  readonly side: 'entry' | 'data' | undefined
  /** What its name needs. */
  readonly width: number
  /** Of the Service on its upper edge, or 0. */
  readonly serviceWidth: number
  /** Of the hubs' marks, at the other end of that edge. */
  readonly marksWidth?: number
  readonly isBroken: boolean
}

export interface ShapeLine {
  readonly id: string
  readonly from: string
  readonly to: string
  readonly isFailing: boolean
  /** One of many alike, such as a scraper's. It is drawn only for the card in focus, and places no card. */
  readonly isBackground: boolean
  /** It is in the background because a mark on its caller stands for it. */
  readonly isMarked?: boolean
  /** The sizes of its label's forms, the fullest first. */
  readonly labels: readonly Size[]
}

/** What the layout depends on. It has no counts or rates, so that their changes cost no layout. */
export interface Shape {
  /** Without the outside, which only lines name. */
  readonly cards: readonly ShapeCard[]
  readonly lines: readonly ShapeLine[]
}

/** Where the cards stand. The next layout starts from it. */
export interface Arrangement extends Omit<StoredArrangement, 'places'> {
  readonly places: ReadonlyMap<string, Point>
}

/** More cannot be followed by eye, so only the failing lines and those of the card pointed at are drawn. */
export const linesMax = 60
export const margin = 16
export const padding = { side: 14, top: 38, bottom: 18 }
export const blockGap = 8
/** A Service stands this far out of its card. */
export const serviceRise = 11
export const serviceIndent = 8
/** The circle and its name. */
export const outsideSize = { width: 56, height: 70 }
/** Kept free from the start, so that the first Ingress moves nothing. */
export const outsideRoom = 100

/** The legend stands under the outside, and is taller with the key to the hubs' marks. In the window's px. */
export const legendOf = ({ cards }: Shape): Size => ({
  width: 92,
  height: cards.some(({ marksWidth }) => marksWidth) ? 220 : 100,
})

export function boxOf({ x, y, columns, rows }: Block, grid: Grid): Rect {
  return {
    x: x - padding.side,
    y: y - padding.top,
    width: (columns - 1) * grid.pitchX + grid.width + 2 * padding.side,
    height: (rows - 1) * grid.pitchY + grid.height + padding.top + padding.bottom,
  }
}

/** Column by column. */
export const cellsOf = ({ x, y, columns, rows }: Block, { pitchX, pitchY }: Grid): Point[] =>
  Array.from({ length: columns * rows }, (_, index) => ({
    x: x + Math.floor(index / rows) * pitchX,
    y: y + (index % rows) * pitchY,
  }))

export const overlaps = (a: Rect, b: Rect, gap = 0): boolean =>
  a.x < b.x + b.width + gap && b.x < a.x + a.width + gap && a.y < b.y + b.height + gap && b.y < a.y + a.height + gap
