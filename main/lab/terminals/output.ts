import type { TerminalEvent } from '../../../preload/contract/terminal.ts'
import { notice } from './backend.ts'

/** A window that reloads gets this much of the latest output. */
const scrollbackMax = 256 * 1024
/** How many characters a viewer may have left to draw. Ctrl-C shows only after these, so it is small. */
const undrawnMax = 8 * 1024
/** Limits for programs that cannot be blocked, such as those behind `kubectl exec`. */
export const backlogMax = 16 * 1024 * 1024
export const backlogAfterInterruptMax = 32 * 1024
const interruptMs = 500

interface Viewer {
  readonly emit: (event: TerminalEvent) => void
  /** Absent for a listener that does not acknowledge. */
  readonly name: string | undefined
  undrawn: number
}

/** A session's output: scrollback for windows that come back, and flow control at the pace of the slowest. */
export class TerminalOutput {
  readonly #setPaused: (paused: boolean) => void
  readonly #viewers = new Set<Viewer>()
  #scrollback = ''
  #backlog: string[] = []
  #backlogLength = 0
  #interruptedAt = -Infinity
  #scheduled = false
  #viewed = false

  constructor(setPaused: (paused: boolean) => void) {
    this.#setPaused = setPaused
  }

  push(data: string): void {
    this.#backlog.push(data)
    this.#backlogLength += data.length
    this.#trim()
    if (this.#backlogLength >= undrawnMax) this.#setPaused(true)
    if (this.#scheduled) return
    this.#scheduled = true
    setImmediate(() => {
      this.#scheduled = false
      this.#flush()
    })
  }

  /** Like a tty, drops a long backlog on Ctrl-C. */
  interrupt(): void {
    this.#interruptedAt = performance.now()
    this.#trim()
  }

  end(exitCode: number): void {
    while (this.#backlog.length > 0) this.#sendBatch()
    for (const viewer of this.#viewers) viewer.emit({ type: 'exit', exitCode })
  }

  listen(emit: Viewer['emit'], name?: string): () => void {
    const data = this.#scrollback.slice(-scrollbackMax)
    const viewer: Viewer = { emit, name, undrawn: data.length }
    this.#viewers.add(viewer)
    if (data) emit({ type: 'data', data, ...(this.#viewed && { replay: true }) })
    this.#viewed = true
    return () => {
      this.#viewers.delete(viewer)
      this.#flush()
    }
  }

  acknowledge(name: string, characters: number): void {
    for (const viewer of this.#viewers) {
      if (viewer.name === name) viewer.undrawn = Math.max(0, viewer.undrawn - characters)
    }
    this.#flush()
  }

  #isBlocked(): boolean {
    return [...this.#viewers].some(({ name, undrawn }) => name !== undefined && undrawn >= undrawnMax)
  }

  #flush(): void {
    while (this.#backlog.length > 0 && !this.#isBlocked()) this.#sendBatch()
    this.#setPaused(this.#backlog.length > 0)
  }

  #sendBatch(): void {
    let data = ''
    while (this.#backlog.length > 0 && data.length < undrawnMax / 2) data += this.#backlog.shift()!
    this.#backlogLength -= data.length
    this.#scrollback += data
    if (this.#scrollback.length > 2 * scrollbackMax) this.#scrollback = this.#scrollback.slice(-scrollbackMax)
    for (const viewer of this.#viewers) {
      viewer.undrawn += data.length
      viewer.emit({ type: 'data', data })
    }
  }

  #trim(): void {
    const interrupted = performance.now() - this.#interruptedAt < interruptMs
    if (this.#backlogLength <= (interrupted ? backlogAfterInterruptMax : backlogMax)) return
    const rest = notice('Output skipped') + this.#backlog.slice(-64).join('').slice(-4096)
    this.#backlog = [rest]
    this.#backlogLength = rest.length
  }
}
