import type { DeferredWrite, WriteDeadline } from '../../kernel/disk.ts'
import type { OutputGate } from '../../kernel/output-gate.ts'
import { blockedMessage, callGuarded, reportBlocked, type HeldOutput } from './held-output.ts'

/** Retries of a large write leave the thread this many times their own duration for other work. */
const idleFactor = 4

/**
 * Changes that have not been written to their disks yet, and the command output that waits for them. A write that fails
 * blocks only that output, so the API keeps working.
 */
export class DeferredWrites {
  /** Why command output is blocked. */
  blocked: string | undefined
  readonly #writes = new Set<DeferredWrite>()
  readonly #urgent = new Set<DeferredWrite>()
  readonly #next: OutputGate
  readonly #retryMs: number
  readonly #onBlockedChange: () => void
  #held: HeldOutput[] = []
  #closed = false

  constructor(next: OutputGate, retryMs: number, onBlockedChange: () => void) {
    this.#next = next
    this.#retryMs = retryMs
    this.#onBlockedChange = onBlockedChange
  }

  get hasUrgent(): boolean {
    return this.#urgent.size > 0
  }

  add(write: DeferredWrite, deadline: WriteDeadline): void {
    this.#writes.add(write)
    if (deadline === 'any-output') this.#urgent.add(write)
  }

  /** Passes an output to the next gate once all changes so far are written. */
  hold(output: HeldOutput): void {
    if (this.#writes.size + this.#held.length === 0) return this.#next(output.send, output.onBlocked)
    if (this.#held.push(output) === 1) setImmediate(this.#release)
    if (this.blocked) reportBlocked([output], this.blocked)
  }

  /** Those that fail are retried before the next command output. */
  writeUrgent(): void {
    this.#write(this.#urgent)
  }

  /** Returns the first failure. */
  writeAll(): Error | undefined {
    return this.#write(this.#writes)
  }

  close(): void {
    this.#closed = true
  }

  #write(writes: ReadonlySet<DeferredWrite>): Error | undefined {
    let failure: Error | undefined
    for (const each of [...writes]) {
      this.#urgent.delete(each)
      try {
        each.write()
        this.#writes.delete(each)
      } catch (error) {
        failure ??= error as Error
      }
    }
    return failure
  }

  readonly #release = (): void => {
    if (this.#closed) return
    const startedAt = performance.now()
    const failure = this.writeAll()
    this.blocked = failure && (this.blocked ?? blockedMessage(failure))
    this.#onBlockedChange()
    if (this.blocked) {
      reportBlocked(this.#held, this.blocked)
      setTimeout(this.#release, Math.max(this.#retryMs, idleFactor * (performance.now() - startedAt))).unref()
      return
    }
    const held = this.#held
    this.#held = []
    for (const { send, onBlocked } of held) callGuarded(() => this.#next(send, onBlocked))
  }
}
