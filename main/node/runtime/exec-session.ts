import type { Clock } from '../../kernel/clock.ts'
import type { OutputHandler, StreamSession } from '../cri.ts'

/**
 * An exec or attach session. Buffers output until there is a listener, and delivers client input in a separate kernel
 * event.
 */
export class ExecSession implements StreamSession {
  readonly #clock: Clock
  readonly #input: {
    push(bytes: Uint8Array): void
    end(): void
    resize(columns: number, rows: number): void
    hangUp(): void
  }
  readonly #early: { readonly stream: 'stdout' | 'stderr'; readonly bytes: Uint8Array; readonly note?: string }[] = []
  #onStdout: OutputHandler | undefined
  #onStderr: OutputHandler | undefined
  #onExit: ((exitCode: number) => void) | undefined
  #exitCode: number | undefined
  #closed = false

  constructor(
    clock: Clock,
    input: { push(bytes: Uint8Array): void; end(): void; resize(columns: number, rows: number): void; hangUp(): void },
  ) {
    this.#clock = clock
    this.#input = input
  }

  writeStdin(bytes: Uint8Array): void {
    if (!this.#closed) this.#clock.after(0, () => this.#input.push(bytes))
  }
  closeStdin(): void {
    if (!this.#closed) this.#clock.after(0, () => this.#input.end())
  }
  resize(columns: number, rows: number): void {
    if (!this.#closed) this.#clock.after(0, () => this.#input.resize(columns, rows))
  }
  onStdout(handler: OutputHandler): void {
    this.#onStdout = handler
    this.#flush()
  }
  onStderr(handler: OutputHandler): void {
    this.#onStderr = handler
    this.#flush()
  }
  onExit(handler: (exitCode: number) => void): void {
    this.#onExit = handler
    if (this.#exitCode !== undefined) handler(this.#exitCode)
  }
  close(): void {
    if (this.#closed) return
    this.#closed = true
    this.#clock.after(0, () => this.#input.hangUp())
  }

  output(stream: 'stdout' | 'stderr', bytes: Uint8Array, note?: string): void {
    if (this.#closed) return
    const copy = bytes.slice()
    this.#clock.after(0, () => {
      this.#early.push({ stream, bytes: copy, note })
      this.#flush()
    })
  }

  /** Reports the end of the session once, after any output that was already written. */
  ended(exitCode: number): void {
    this.#clock.after(0, () => {
      if (this.#exitCode !== undefined) return
      this.#exitCode = exitCode
      this.#onExit?.(exitCode)
    })
  }

  #flush(): void {
    while (this.#early.length > 0) {
      const { stream, bytes, note } = this.#early[0]!
      const handler = stream === 'stdout' ? this.#onStdout : this.#onStderr
      if (!handler) return
      this.#early.shift()
      handler(bytes, note)
    }
  }
}
