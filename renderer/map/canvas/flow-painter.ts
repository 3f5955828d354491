import type { MessageFlow } from '../../../preload/contract/observe.ts'
import { dot, FlowSurface, type FlowContext, type FlowView } from './flow-surface.ts'
import { lengthOf, pointAt, type Route } from './route.ts'
import { trafficGroup, type TrafficGroup } from '../../shared/stores/traffic-groups.ts'

/** Provides routes and colours. The painter requests the route for each message, because boxes move. */
export interface FlowScene {
  route(flow: MessageFlow): Route | undefined
  colour(group: TrafficGroup): string
  hidden(group: TrafficGroup): boolean
}

interface Particle {
  readonly route: Route
  readonly group: TrafficGroup
  readonly user: boolean
  readonly radius: number
  readonly bornAt: number
  readonly livesMs: number
}

interface Glow {
  readonly route: Route
  readonly group: TrafficGroup
  readonly user: boolean
  heat: number
}

/** The briefly highlighted trail of a user command's message. */
interface Trail {
  readonly route: Route
  readonly group: TrafficGroup
  litAt: number
}

const particlesMax = 240
/** Above this many particles, tails and halos are skipped: they would overlap and cost most of a frame. */
const crowdedFrom = 60
const perFlowMax = 4
const betweenAlikeMs = 90
/** The delay between a batch's messages, so that a sequence that takes the cluster a millisecond is visible. */
const perMessageMs = 16
const spreadMaxMs = 700
const glowStepMs = 250
/** Background traffic never stops, so it is drawn at a lower frame rate. */
const backgroundFrameMs = 36
const trailMs = 1_900

/**
 * Draws messages as moving particles, sampled when there are many. With reduced motion, it highlights the path and
 * fades it in steps. Runs only while there is something to draw.
 */
export class FlowPainter {
  readonly #surface: FlowSurface
  readonly #scene: FlowScene
  #particles: Particle[] = []
  readonly #glows = new Map<string, Glow>()
  readonly #trails = new Map<string, Trail>()
  #frame = 0
  #nextFrame: ReturnType<typeof setTimeout> | undefined
  #timer: ReturnType<typeof setInterval> | undefined
  #view: FlowView = { x: 0, y: 0, width: 0, height: 0, scale: 1 }
  #frozenAt: number | undefined
  #reduced = false
  #blank = true

  constructor(canvas: HTMLCanvasElement, scene: FlowScene) {
    this.#surface = new FlowSurface(canvas, canvas.getContext('2d'))
    this.#scene = scene
  }

  setView(view: FlowView): void {
    this.#view = view
    this.#scheduleFrame()
  }

  /** Pauses or resumes the particles in flight. */
  freeze(frozen: boolean): void {
    if (frozen === (this.#frozenAt !== undefined)) return
    if (frozen) {
      this.#frozenAt = performance.now()
    } else {
      const gap = performance.now() - this.#frozenAt!
      this.#frozenAt = undefined
      this.#particles = this.#particles.map((particle) => ({ ...particle, bornAt: particle.bornAt + gap }))
      for (const trail of this.#trails.values()) trail.litAt += gap
      this.#scheduleFrame()
    }
  }

  reduceMotion(reduced: boolean): void {
    this.#reduced = reduced
    this.clear()
  }

  /** Discards the particles in flight. Call it when boxes have moved. */
  clear(): void {
    this.#particles = []
    this.#glows.clear()
    this.#trails.clear()
    this.#scheduleFrame()
  }

  stop(): void {
    cancelAnimationFrame(this.#frame)
    clearTimeout(this.#nextFrame)
    clearInterval(this.#timer)
    this.#particles = []
    this.#glows.clear()
    this.#trails.clear()
  }

  add(flows: readonly MessageFlow[]): void {
    if (document.hidden) return
    const now = performance.now()
    const freeSlots = particlesMax - this.#particles.length
    const share = Math.min(1, freeSlots / Math.max(1, flows.length))
    for (const [index, flow] of flows.entries()) {
      const group = trafficGroup(flow.kind)
      if (flow.transitMs < 0 || flow.isHandshake || this.#scene.hidden(group)) continue
      if (this.#particles.length >= particlesMax) break
      if (!flow.user && share < 1 && (index * 0.618) % 1 > share) continue
      const route = this.#scene.route(flow)
      if (!route) continue
      if (this.#reduced) this.#heat(route, group, flow)
      else
        this.#launch(
          route,
          group,
          flow,
          now + (Math.min(spreadMaxMs, flows.length * perMessageMs) * index) / flows.length,
        )
      this.#scheduleFrame()
    }
  }

  #launch(route: Route, group: TrafficGroup, flow: MessageFlow, startAt: number): void {
    const count = Math.min(perFlowMax, flow.count)
    const weight = Math.min(2.4, Math.log2(1 + flow.count / count) * 0.6)
    const livesMs = Math.min(1_400, (flow.user ? 560 : 420) + lengthOf(route) * 1.6)
    if (flow.user) this.#light(route, group, startAt)
    for (let index = 0; index < count; index++) {
      this.#particles.push({
        route,
        group,
        user: flow.user,
        radius: (flow.user ? 2.5 : 1.8) + weight,
        bornAt: startAt + index * betweenAlikeMs,
        livesMs,
      })
    }
  }

  #light(route: Route, group: TrafficGroup, startAt: number): void {
    const key = routeKey(route, group)
    const trail = this.#trails.get(key)
    if (trail) trail.litAt = Math.max(trail.litAt, startAt)
    else this.#trails.set(key, { route, group, litAt: startAt })
  }

  #heat(route: Route, group: TrafficGroup, flow: MessageFlow): void {
    const key = routeKey(route, group)
    const glow = this.#glows.get(key)
    if (glow) glow.heat = 1
    else this.#glows.set(key, { route, group, user: flow.user, heat: 1 })
    this.#timer ??= setInterval(() => this.#cool(), glowStepMs)
  }

  #cool(): void {
    for (const [key, glow] of this.#glows) {
      glow.heat -= 0.2
      if (glow.heat <= 0.01) this.#glows.delete(key)
    }
    if (this.#glows.size === 0) {
      clearInterval(this.#timer)
      this.#timer = undefined
    }
    this.#scheduleFrame()
  }

  get #empty(): boolean {
    return this.#particles.length + this.#glows.size + this.#trails.size === 0
  }

  #scheduleFrame(): void {
    if (document.hidden || (this.#blank && this.#empty)) return
    if (this.#frame === 0) this.#frame = requestAnimationFrame(this.#draw)
  }

  readonly #draw = (): void => {
    this.#frame = 0
    const now = this.#frozenAt ?? performance.now()
    for (const [key, { litAt }] of this.#trails) if (now - litAt >= trailMs) this.#trails.delete(key)
    this.#particles = this.#particles.filter(({ bornAt, livesMs }) => now - bornAt < livesMs)
    this.#paint(now)
    this.#blank = this.#empty
    if (this.#frozenAt !== undefined) return
    clearTimeout(this.#nextFrame)
    if (this.#trails.size > 0) this.#scheduleFrame()
    else if (this.#particles.length > 0) this.#nextFrame = setTimeout(() => this.#scheduleFrame(), backgroundFrameMs)
  }

  #paint(now: number): void {
    const routes = [...this.#glows.values(), ...this.#trails.values(), ...this.#particles].map(({ route }) => route)
    const context = this.#surface.begin(routes, this.#view)
    if (!context) return
    for (const glow of this.#glows.values()) this.#drawGlow(context, glow)
    for (const trail of this.#trails.values())
      if (now >= trail.litAt) this.#drawTrail(context, trail, 1 - (now - trail.litAt) / trailMs)
    for (const particle of this.#particles)
      if (now > particle.bornAt) this.#drawParticle(context, particle, (now - particle.bornAt) / particle.livesMs)
  }

  #drawParticle(context: FlowContext, particle: Particle, t: number): void {
    const eased = t < 0.5 ? 2 * t * t : 1 - (2 - 2 * t) ** 2 / 2
    const fade = Math.min(1, t * 8, (1 - t) * 8)
    const strength = particle.user ? 1 : particle.group === 'heartbeat' ? 0.3 : particle.group === 'probe' ? 0.5 : 0.8
    const colour = this.#scene.colour(particle.group)
    context.fillStyle = colour
    const crowded = this.#particles.length > crowdedFrom
    const tail = crowded ? 0 : particle.user ? 7 : 4
    for (let index = tail; index >= 1; index--) {
      const back = pointAt(particle.route, Math.max(0, eased - index * 0.016))
      context.globalAlpha = fade * strength * 0.32 * (1 - index / (tail + 1))
      dot(context, back.x, back.y, particle.radius * (1 - (index / (tail + 1)) * 0.6))
    }
    const point = pointAt(particle.route, eased)
    if (particle.user && !crowded) {
      context.globalAlpha = fade * 0.15
      dot(context, point.x, point.y, particle.radius * 2.3)
    }
    context.globalAlpha = fade * strength
    dot(context, point.x, point.y, particle.radius)
  }

  /** Draws a glow as a wide faint line under a thin solid one, because blur is slow. */
  #drawTrail(context: FlowContext, trail: Trail, left: number): void {
    context.strokeStyle = this.#scene.colour(trail.group)
    context.lineCap = 'round'
    context.globalAlpha = left * 0.16
    context.lineWidth = 6
    stroke(context, trail.route)
    context.globalAlpha = left * 0.7
    context.lineWidth = 1.6
    stroke(context, trail.route)
  }

  #drawGlow(context: FlowContext, glow: Glow): void {
    context.globalAlpha = glow.heat * (glow.user ? 0.95 : glow.group === 'heartbeat' ? 0.25 : 0.6)
    context.strokeStyle = this.#scene.colour(glow.group)
    context.lineWidth = glow.user ? 2.5 : 1.5
    stroke(context, glow.route)
  }
}

function routeKey(route: Route, group: TrafficGroup): string {
  const [from, to] = [route.points[0]!, route.points.at(-1)!]
  return `${from.x},${from.y},${to.x},${to.y},${group}`
}

function stroke(context: FlowContext, route: Route): void {
  context.beginPath()
  for (const { x, y } of route.points) context.lineTo(x, y)
  context.stroke()
}
