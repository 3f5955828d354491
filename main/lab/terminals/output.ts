import type { Mark, MarkedOutput } from '../../../preload/contract/terminal-marks.ts'
import type { TerminalEvent } from '../../../preload/contract/terminal.ts'
import { joinOutput, outputTail, splitOutput } from '../../text/marked-output.ts'
import { notice } from './backend.ts'

/** A window that reloads gets this much of the latest output. */
const scrollbackMax = 256 * 1024
const scrollbackPiecesMax = 1_000
/** How many characters a viewer may have left to draw. Ctrl-C shows only after these, so it is small. */
const undrawnMax = 8 * 1024
/** A longer write is sent in pieces, because flow control counts only its text, and not its marks. */
const pieceLength = 128 * 1024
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
  #scrollback: MarkedOutput[] = []
  #scrollbackLength = 0
  #backlog: MarkedOutput[] = []
  #backlogLength = 0
  #interruptedAt = -Infinity
  #scheduled = false
  #viewed = false

  constructor(setPaused: (paused: boolean) => void) {
    this.#setPaused = setPaused
  }

  push(data: string, marks?: readonly Mark[]): void {
    this.#backlog.push(...splitOutput({ data, marks }, pieceLength))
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
    const shown = this.#compact()
    const viewer: Viewer = { emit, name, undrawn: shown.data.length }
    this.#viewers.add(viewer)
    if (shown.data) emit({ type: 'data', ...shown, ...(this.#viewed && { replay: true }) })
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
    let count = 0
    for (let length = 0; count < this.#backlog.length && length < undrawnMax / 2; count++)
      length += this.#backlog[count]!.data.length
    const batch = joinOutput(this.#backlog.splice(0, count))
    this.#backlogLength -= batch.data.length
    this.#scrollback.push(batch)
    this.#scrollbackLength += batch.data.length
    if (this.#scrollbackLength > 2 * scrollbackMax || this.#scrollback.length > scrollbackPiecesMax) this.#compact()
    for (const viewer of this.#viewers) {
      viewer.undrawn += batch.data.length
      viewer.emit({ type: 'data', ...batch })
    }
  }

  /** Cuts the scrollback to its limit. Each key marks the edited line anew, and only the last of those marks counts. */
  #compact(): MarkedOutput {
    const { data, marks } = outputTail(joinOutput(this.#scrollback), scrollbackMax)
    const line = marks?.findLast(([, , { type }]) => type === 'line')
    const kept = { data, ...(marks && { marks: marks.filter((mark) => mark === line || mark[2].type !== 'line') }) }
    this.#scrollback = [kept]
    this.#scrollbackLength = data.length
    return kept
  }

  #trim(): void {
    const interrupted = performance.now() - this.#interruptedAt < interruptMs
    if (this.#backlogLength <= (interrupted ? backlogAfterInterruptMax : backlogMax)) return
    const rest = joinOutput([
      { data: notice('Output skipped') },
      outputTail(joinOutput(this.#backlog.slice(-64)), 4096),
    ])
    this.#backlog = [rest]
    this.#backlogLength = rest.data.length
  }
}
