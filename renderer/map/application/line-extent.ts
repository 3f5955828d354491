import type { Rect } from '../canvas/geometry.ts'
import type { Layout } from './layout/layout.ts'
import { margin, type Point } from './layout/shape.ts'

/** The rectangle around a call's line, its label and its two ends. */
export function extentOf({ lines, cards, outside }: Layout, call: string | undefined): Rect | undefined {
  const line = call && lines.find(({ calls }) => calls.includes(call))
  if (!line) return undefined
  const ends = [line.from, line.to].map((end) => cards.find(({ id }) => id === end)?.rect ?? outside)
  const corners = [...ends, line.label].flatMap((rect): Point[] =>
    rect ? [rect, { x: rect.x + rect.width, y: rect.y + rect.height }] : [],
  )
  const xs = [...corners, ...line.points].map(({ x }) => x)
  const ys = [...corners, ...line.points].map(({ y }) => y)
  const x = Math.min(...xs) - margin
  const y = Math.min(...ys) - margin
  return { x, y, width: Math.max(...xs) + margin - x, height: Math.max(...ys) + margin - y }
}

/** The nearest position of `view` that shows `rect`, or else its start. */
export const scrolledTo = (rect: Rect, view: Rect): Point => ({
  x: Math.min(rect.x, Math.max(view.x, rect.x + rect.width - view.width)),
  y: Math.min(rect.y, Math.max(view.y, rect.y + rect.height - view.height)),
})
