import { dot, FlowSurface, type FlowContext, type FlowView } from './flow-surface.ts'
import type { LoadLink } from './load.ts'
import { lengthOf, pointAt } from './route.ts'

export interface LoadScene {
  readonly links: readonly LoadLink[]
  readonly view: FlowView
  readonly colours: Readonly<Record<string, string>>
  readonly isPaused: boolean
}

/** Five frames of a 60 Hz display. */
const frameMs = 83
/** Less than a dot's width, so that it overlaps its last place and is seen to glide. */
const stepPx = 4
const radius = 2.6

/**
 * Draws live traffic as a steady stream along each link. That can go on for hours, so it uses a timer and an offscreen
 * canvas, whose frames reach the screen without the page being drawn.
 */
export class LoadPainter {
  readonly #surface: FlowSurface
  #scene: LoadScene | undefined
  #timer: ReturnType<typeof setInterval> | undefined
  #travelled = 0

  constructor(canvas: HTMLCanvasElement) {
    this.#surface = new FlowSurface(canvas, canvas.transferControlToOffscreen().getContext('2d'))
  }

  show(scene: LoadScene): void {
    const waitsForFrame = this.#timer !== undefined && scene.view === this.#scene?.view && !scene.isPaused
    this.#scene = scene
    // A frame between two others would break their rhythm.
    if (waitsForFrame && scene.links.length > 0) return
    if (!this.#draw() || scene.isPaused) return this.stop()
    this.#timer ??= setInterval(() => {
      this.#travelled += stepPx
      if (!this.#draw()) this.stop()
    }, frameMs)
  }

  stop(): void {
    clearInterval(this.#timer)
    this.#timer = undefined
  }

  /** Returns whether anything is in view. */
  #draw(): boolean {
    const { links, view, colours } = this.#scene!
    const routes = document.hidden ? [] : links.map(({ route }) => route)
    const context = this.#surface.begin(routes, view)
    if (!context) return false
    context.fillStyle = colours.user!
    context.strokeStyle = colours.failed!
    context.lineWidth = 2
    for (const link of links) drawStream(context, link, this.#travelled)
    return true
  }
}

/** Dots for successful requests and crosses for failed ones, in their proportion. */
function drawStream(context: FlowContext, { route, ok, failed }: LoadLink, travelled: number): void {
  if (ok + failed === 0) return
  const length = lengthOf(route)
  const spacing = ok + failed < 3 ? 72 : ok + failed < 30 ? 36 : 18
  const failedShare = failed && Math.max(0.15, failed / (ok + failed))
  for (let along = travelled % spacing; along < length; along += spacing) {
    const { x, y } = pointAt(route, along / length)
    const serial = Math.abs(Math.round((travelled - along) / spacing))
    if ((serial * 0.618) % 1 >= failedShare) dot(context, x, y, radius)
    else context.stroke(new Path2D(`M${x - 4} ${y - 4}l8 8m0 -8l-8 8`))
  }
}
