import { ByteDecoder, splitBytes } from '../../../kernel/byte-text.ts'
import type { Pattern } from '../../lib/regexp/pattern.ts'
import type { ByteReader } from '../../../node/runtime/processes/program.ts'
import { checkTextLength } from '../../../node/runtime/processes/budget/limits.ts'

/** Splits input into records, using the current value of RS. */
export class RecordReader {
  readonly #reader: ByteReader
  readonly #compile: (source: string) => Pattern
  readonly #decoder = new ByteDecoder()
  #held = ''
  #ended = false

  constructor(reader: ByteReader, compile: (source: string) => Pattern) {
    this.#compile = compile
    this.#reader = reader
  }

  async #more(): Promise<boolean> {
    if (this.#ended) return false
    const bytes = await this.#reader.read()
    // mawk and BusyBox awk treat text as bytes, not UTF-8 characters.
    this.#held += splitBytes(bytes ? this.#decoder.decode(bytes) : this.#decoder.end())
    this.#ended = !bytes
    checkTextLength(this.#held.length)
    this.#reader.owner?.charge(this.#held.length / 1_000_000)
    return !this.#ended
  }

  /** Returns the next record, or undefined at end of input. An empty separator splits on blank lines. */
  async next(separator: string): Promise<string | undefined> {
    if (separator === '') {
      for (;;) {
        this.#held = this.#held.replace(/^\n+/, '')
        const end = this.#held.indexOf('\n\n')
        if (end >= 0) return this.#take(end, end + 2)
        if (!(await this.#more())) return this.#rest(/\n+$/)
      }
    }
    if (separator.length === 1) {
      for (let from = 0; ;) {
        const end = this.#held.indexOf(separator, from)
        if (end >= 0) return this.#take(end, end + 1)
        from = this.#held.length
        if (!(await this.#more())) return this.#rest()
      }
    }
    const pattern = this.#compile(separator)
    for (;;) {
      const found = pattern.exec(this.#held)
      // A match at the end of the buffer may continue in input that has not been read yet.
      if (found && found[0] !== '' && (this.#ended || found.index + found[0].length < this.#held.length))
        return this.#take(found.index, found.index + found[0].length)
      if (!(await this.#more()))
        return found && found[0] !== '' ? this.#take(found.index, found.index + found[0].length) : this.#rest()
    }
  }

  #take(end: number, next: number): string {
    const record = this.#held.slice(0, end)
    this.#held = this.#held.slice(next)
    return record
  }

  #rest(drop?: RegExp): string | undefined {
    if (this.#held === '') return undefined
    const record = drop ? this.#held.replace(drop, '') : this.#held
    this.#held = ''
    return record
  }
}
