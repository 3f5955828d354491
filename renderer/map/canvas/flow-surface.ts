import type { Rect } from './geometry.ts'
import type { Route } from './route.ts'

export type FlowContext = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D

/** The part of the map that is on screen, in the window's pixels, and the map's scale. */
export interface FlowView extends Rect {
  readonly scale: number
}

/** The radius of the largest halo. */
const reach = 12

/** The visible area in which marks on `routes` can appear, relative to the view. */
export function areaOf(routes: readonly Route[], view: FlowView): Rect | undefined {
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity]
  for (const { points } of routes) {
    for (const { x, y } of points) {
      left = Math.min(left, x)
      top = Math.min(top, y)
      right = Math.max(right, x)
      bottom = Math.max(bottom, y)
    }
  }
  const x = Math.max(0, Math.floor((left - reach) * view.scale - view.x))
  const y = Math.max(0, Math.floor((top - reach) * view.scale - view.y))
  const width = Math.ceil(Math.min(view.width, (right + reach) * view.scale - view.x)) - x
  const height = Math.ceil(Math.min(view.height, (bottom + reach) * view.scale - view.y)) - y
  return width > 0 && height > 0 ? { x, y, width, height } : undefined
}

/** A canvas that covers only what moves. Without a GPU, each frame copies and blends all its pixels, even clear ones. */
export class FlowSurface {
  readonly #element: HTMLCanvasElement
  readonly #context: FlowContext | null
  #style = ''

  constructor(element: HTMLCanvasElement, context: FlowContext | null) {
    this.#element = element
    this.#context = context
    this.#place('display: none')
  }

  /** Starts an empty frame, in the map's coordinates. Returns nothing if no route is in view. */
  begin(routes: readonly Route[], view: FlowView): FlowContext | undefined {
    const context = this.#context
    const area = areaOf(routes, view)
    if (!area || !context) return void this.#place('display: none')
    this.#place(`left: ${area.x}px; top: ${area.y}px; width: ${area.width}px; height: ${area.height}px`)
    const ratio = Math.min(window.devicePixelRatio || 1, 2)
    const [width, height] = [Math.round(area.width * ratio), Math.round(area.height * ratio)]
    if (context.canvas.width !== width) context.canvas.width = width
    if (context.canvas.height !== height) context.canvas.height = height
    context.resetTransform()
    context.clearRect(0, 0, width, height)
    const zoom = ratio * view.scale
    context.setTransform(zoom, 0, 0, zoom, -(view.x + area.x) * ratio, -(view.y + area.y) * ratio)
    return context
  }

  #place(style: string): void {
    if (style !== this.#style) this.#element.style.cssText = this.#style = style
  }
}

export function dot(context: FlowContext, x: number, y: number, radius: number): void {
  context.beginPath()
  context.arc(x, y, radius, 0, Math.PI * 2)
  context.fill()
}
