import type { Terminal } from '../../node/runtime/processes/terminal.ts'

const keyPattern = /\x1b\[[0-9;]*[A-Za-z~]|\x1bO[A-DFHP-S]|[\s\S]/gu

/** Maps terminal input sequences to key names. Terminals differ, so a key can have several sequences. */
const names: Readonly<Record<string, string>> = {
  '\x1b[A': 'Up',
  '\x1bOA': 'Up',
  '\x1b[B': 'Down',
  '\x1bOB': 'Down',
  '\x1b[C': 'Right',
  '\x1bOC': 'Right',
  '\x1b[D': 'Left',
  '\x1bOD': 'Left',
  '\x1b[H': 'Home',
  '\x1b[1~': 'Home',
  '\x1b[7~': 'Home',
  '\x1bOH': 'Home',
  '\x1b[F': 'End',
  '\x1b[4~': 'End',
  '\x1b[8~': 'End',
  '\x1bOF': 'End',
  '\x1b[5~': 'PageUp',
  '\x1b[6~': 'PageDown',
  '\x1b[3~': 'Delete',
  '\x1b[2~': 'Insert',
  '\x1b[200~': 'PasteStart',
  '\x1b[201~': 'PasteEnd',
  '\x7f': 'Backspace',
  '\b': 'Backspace',
  '\x1b': 'Escape',
  '\r': 'Enter',
  '\n': 'Enter',
}

/**
 * Reads keys from a terminal in raw mode, for full-screen programs. A key is one character, including control
 * characters, or a name such as `Up`, `Enter`, `Escape` or `Backspace`.
 */
export class Keyboard {
  readonly #terminal: Terminal
  readonly #reader: { readonly ended: boolean }
  readonly #decoder = new TextDecoder()
  /** Keys that have been read but not yet consumed, in reverse order. */
  #pending: string[] = []

  constructor(terminal: Terminal, reader: { readonly ended: boolean }) {
    this.#terminal = terminal
    this.#reader = reader
  }

  /** Whether more keys are already buffered. Callers can skip redrawing until they are consumed. */
  get waiting(): boolean {
    return this.#pending.length > 0
  }

  /** Returns the next key, or undefined if the terminal has been closed. */
  async next(): Promise<string | undefined> {
    while (this.#pending.length === 0) {
      const bytes = await this.#terminal.file.read(undefined, this.#reader)
      if (this.#reader.ended) return new Promise(() => {})
      if (!bytes) return undefined
      this.#pending = (this.#decoder.decode(bytes, { stream: true }).match(keyPattern) ?? []).toReversed()
    }
    const key = this.#pending.pop()!
    return names[key] ?? key
  }
}
