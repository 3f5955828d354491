import { ByteDecoder } from '../../kernel/byte-text.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { checkTextLength } from '../../node/runtime/processes/budget/limits.ts'

/** Reads standard input one line at a time, on demand. */
export class LineInput {
  readonly #context: ProcessContext
  readonly #decoder = new ByteDecoder()
  #pending = ''

  constructor(context: ProcessContext) {
    this.#context = context
  }

  /** Returns the next line, or undefined at end of input. */
  async next(): Promise<string | undefined> {
    for (;;) {
      const end = this.#pending.indexOf('\n')
      if (end >= 0) {
        const line = this.#pending.slice(0, end)
        this.#pending = this.#pending.slice(end + 1)
        return line
      }
      const bytes = await this.#context.stdin.read()
      if (!bytes) {
        const rest = this.#pending + this.#decoder.end()
        this.#pending = ''
        return rest === '' ? undefined : rest
      }
      this.#pending += this.#decoder.decode(bytes)
      checkTextLength(this.#pending.length)
      this.#context.charge(this.#pending.length / 1_000_000)
    }
  }
}
