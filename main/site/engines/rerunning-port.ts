import type { EngineMessage } from './environment.ts'

interface Call {
  readonly value: { readonly type: string }
}

const progressPeriodMs = 250
/** Keeps a run with endless output from computing much that nobody reads. */
const flushesAheadMax = 256

/**
 * jq's port, for a worker that cannot block because there is no shared memory. A run is abandoned at the first system
 * call that has no reply yet. When the reply comes, jq starts again and gets all replies so far. jq is deterministic,
 * so its process sees each call once, as in Node. The cost grows with the square of the number of reads.
 */
export class RerunningPort {
  readonly #post: (message: EngineMessage) => void
  #program: (start: object) => Promise<void> = () => Promise.resolve()
  /** The message that started the process, and then the reply to each call. */
  #received: object[] = []
  readonly #unsent: Call[] = []
  /** How many calls the current run has made. */
  #calls = 0
  #isAbandoned = false
  #progressAt = 0

  constructor(post: (message: EngineMessage) => void) {
    this.#post = post
  }

  /** Takes a message from the process, and sends it the next call. */
  async deliver(message: object): Promise<void> {
    // While calls are unsent, this is the reply to a flush that the run did not wait for.
    if (this.#unsent.length === 0) {
      this.#received.push(message)
      this.#calls = 0
      this.#isAbandoned = false
      try {
        await this.#program(this.#received[0]!)
      } catch (error) {
        if (!this.#isAbandoned) return this.#post({ error: String(error) })
      }
      if (!this.#isAbandoned) this.#received = []
    }
    this.#post(this.#unsent.shift()!)
  }

  on(_event: 'message', program: (start: object) => Promise<void>): void {
    this.#program = program
  }

  postMessage(call: Call): void {
    if (!this.#isAbandoned && ++this.#calls >= this.#received.length) this.#unsent.push(call)
  }

  /** The reply to the last call. Throws if there is none yet. */
  receive(): object {
    if (performance.now() - this.#progressAt > progressPeriodMs) {
      this.#progressAt = performance.now()
      this.#post('progress')
    }
    // The reply to a flush only tells the time, so the last one will do. Each run goes twice as far as the one before.
    const mayRunAhead = this.#unsent.length <= Math.min(this.#calls / 2, flushesAheadMax)
    if (this.#unsent.at(-1)?.value.type === 'flush' && mayRunAhead) this.#received.push(this.#received.at(-1)!)
    const reply = this.#received[this.#calls]
    if (reply) return reply
    this.#isAbandoned = true
    throw new Error('the reply has not come yet')
  }
}
