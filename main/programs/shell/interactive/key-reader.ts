import { ByteDecoder } from '../../../kernel/byte-text.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

const escape = '\x1b'
const pasteEnd = '\x1b[201~'

/** Splits a terminal's input into keys: a character, Escape and a character (Alt), or a control sequence. */
export class KeyReader {
  readonly #context: ProcessContext
  readonly #decoder = new ByteDecoder()
  #characters: string[] = []
  #next = 0

  constructor(context: ProcessContext) {
    this.#context = context
  }

  /** Whether more input arrived together with the last key, as in a paste or a button's command. */
  get hasTypedAhead(): boolean {
    return this.#next < this.#characters.length
  }

  /**
   * Reads one key, or undefined at end of input. With `loneEscape`, an Escape with no input right after it is a key.
   */
  async key(loneEscape = false): Promise<string | undefined> {
    let key = await this.character()
    if (key !== escape || (loneEscape && !this.hasTypedAhead)) return key
    do {
      const more = await this.character()
      if (more === undefined) return undefined
      // Ctrl-C is a signal, so it is never part of a sequence.
      if (more === '\x03') return more
      key += more
    } while (key.length < 16 && /^(?:\[[\d;]*|O)$/.test(key.slice(1)))
    return key
  }

  /** Reads the text after a paste's start marker. Undefined after Ctrl-C, the way out if the end marker is lost. */
  async pastedText(): Promise<string | undefined> {
    const text: string[] = []
    while (text.at(-1) !== '~' || text.slice(-pasteEnd.length).join('') !== pasteEnd) {
      const character = await this.character()
      if (character === undefined || character === '\x03') return undefined
      text.push(character)
    }
    return text.slice(0, -pasteEnd.length).join('').replace(/\r\n?/g, '\n')
  }

  async character(): Promise<string | undefined> {
    while (this.#next === this.#characters.length) {
      const bytes = await this.#context.read(0)
      if (!bytes) return undefined
      this.#characters = [...this.#decoder.decode(bytes)]
      this.#next = 0
    }
    return this.#characters[this.#next++]
  }
}
