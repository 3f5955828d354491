import type { ByteReader } from '../../../node/runtime/processes/program.ts'
import { linesOf } from '../../lib/text-input.ts'

export interface Source {
  readonly path: string
  readonly reader: ByteReader
}

export interface Line {
  readonly text: string
  /** False for a file's last line if it has no separator. */
  readonly ended: boolean
  readonly path: string
}

/** The lines of several files as one stream. It reads ahead only when asked, as that delays output for slow input. */
export class SedInput {
  readonly #sources: Source[]
  readonly #separator: string
  #lines: ReturnType<typeof linesOf> | undefined
  #ahead: Line | undefined
  /** The number of the line last taken. */
  number = 0

  constructor(sources: readonly Source[], separator: string) {
    this.#sources = [...sources]
    this.#separator = separator
  }

  async next(): Promise<Line | undefined> {
    const line = this.#ahead ?? (await this.#read())
    this.#ahead = undefined
    if (line) this.number++
    return line
  }

  async isAtEnd(): Promise<boolean> {
    return (this.#ahead ??= await this.#read()) === undefined
  }

  async #read(): Promise<Line | undefined> {
    for (; this.#sources.length > 0; this.#sources.shift()) {
      const { path, reader } = this.#sources[0]!
      const { done, value } = await (this.#lines ??= linesOf(reader, this.#separator)).next()
      if (!done) return { text: value.text, ended: value.ended, path }
      this.#lines = undefined
    }
    return undefined
  }
}
