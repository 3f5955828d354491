import { encodeBytes } from '../../../kernel/byte-text.ts'
import { noteText, ShownLines, type Note } from '../../../kernel/not-simulated.ts'
import type { Terminal } from './terminal.ts'

/**
 * A note as session output. Clients inside the simulation show `line` out of band. A real client has no such channel,
 * so it gets the bytes on stderr, or on stdout if the session has a TTY.
 */
export function asOutput(line: string, tty: boolean): [stream: 'stdout' | 'stderr', bytes: Uint8Array, note: string] {
  return tty ? ['stdout', encodeBytes(`${line}\r\n`), line] : ['stderr', encodeBytes(`${line}\n`), line]
}

/**
 * Where a session or container shows "not simulated" notes. Its processes inherit it, and it is not a descriptor, so no
 * redirection reaches it.
 */
export class NoteOutput {
  readonly #write: (line: string) => void
  readonly #terminal: Terminal | undefined
  #shown: ShownLines | undefined
  #inputs = 0
  lastFatal: Note | undefined

  /** `write` gets a line without its line ending. */
  constructor(write: (line: string) => void, terminal?: Terminal) {
    this.#write = write
    this.#terminal = terminal
  }

  showNote(note: Note): void {
    if (note.fatal) this.lastFatal = note
    this.show(noteText(note))
  }

  /** Shows each line once, so that a loop cannot flood the output. A terminal shows it again after the user types. */
  show(line: string): void {
    const inputs = this.#terminal?.inputs ?? 0
    if (!this.#shown || inputs !== this.#inputs) this.#shown = new ShownLines()
    this.#inputs = inputs
    if (this.#shown.add(line)) this.#write(line)
  }
}
