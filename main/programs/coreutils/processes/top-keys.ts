import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import type { Terminal } from '../../../node/runtime/processes/terminal.ts'

/** top's keyboard: q and Ctrl-C quit, Ctrl-Z suspends, and any other key refreshes. */
export class TopKeys {
  quit = false
  readonly #context: ProcessContext
  #wake = (): void => {}

  constructor(context: ProcessContext, terminal: Terminal) {
    this.#context = context
    terminal.raw = true
    void this.#read(terminal)
  }

  /** Waits for `delayMs`, or until a key is pressed. */
  pause(delayMs: number): Promise<void> {
    if (this.quit) return Promise.resolve()
    return new Promise((resolve) => {
      const timer = this.#context.clock.after(delayMs, resolve)
      this.#wake = () => {
        timer.cancel()
        resolve()
      }
    })
  }

  async #read(terminal: Terminal): Promise<void> {
    while (!this.quit) {
      const bytes = await this.#context.read(0)
      this.quit = !bytes || bytes.includes(0x71) || bytes.includes(0x03)
      if (bytes?.includes(0x1a)) {
        await this.#context.suspend()
        terminal.raw = true
      }
      this.#wake()
    }
  }
}
