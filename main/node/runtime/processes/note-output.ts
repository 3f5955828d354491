import type { Terminal } from './terminal.ts'

const rememberedMax = 256

/**
 * Where a session or container shows "not simulated" notes. Its processes inherit it, and it is not a descriptor, so no
 * redirection reaches it.
 */
export class NoteOutput {
  readonly #write: (line: string) => void
  readonly #terminal: Terminal | undefined
  #shown: Set<string> | undefined
  #inputs = 0

  /** `write` gets a line without its line ending. */
  constructor(write: (line: string) => void, terminal?: Terminal) {
    this.#write = write
    this.#terminal = terminal
  }

  /** Shows each line once, so that a loop cannot flood the output. A terminal shows it again after the user types. */
  show(line: string): void {
    const shown = (this.#shown ??= new Set())
    const inputs = this.#terminal?.inputs ?? 0
    if (inputs !== this.#inputs) shown.clear()
    this.#inputs = inputs
    if (shown.has(line)) return
    if (shown.size >= rememberedMax) shown.clear()
    shown.add(line)
    this.#write(line)
  }
}
