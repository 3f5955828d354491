export interface LogLine {
  readonly id: number
  /** RFC 3339 with nine decimals, so it sorts as text. */
  readonly time: string
  readonly pod: string
  readonly container: string
  readonly text: string
}

export const linesMax = 5_000
/** A longer line is cut. */
const lineLengthMax = 4_000

/** The newest lines of several containers, in timestamp order. */
export class LogBuffer {
  #lines: LogLine[] = []
  #nextId = 0
  readonly #newest = new Map<string, string>()

  /** Returns a writer for the chunks of one response. Lines that an earlier response delivered are skipped. */
  writer(pod: string, container: string): { write(chunk: string): void; end(): void } {
    const source = `${pod}/${container}`
    const seen = this.#newest.get(source)
    let rest = ''
    let time = ''
    const add = (line: string): void => {
      const stamp = /^(\d{4}-[\d-]+T[\d:.]+Z) /.exec(line)
      time = stamp?.[1] ?? time
      if (seen && time <= seen) return
      this.#newest.set(source, time)
      const whole = line.slice(stamp?.[0].length).replace(/\p{Cc}\[[\d;]*[mK]/gu, '')
      const text = whole.length > lineLengthMax ? `${whole.slice(0, lineLengthMax)}… (line truncated)` : whole
      if (this.#lines.push({ id: this.#nextId++, time, pod, container, text }) > 2 * linesMax) this.lines()
    }
    return {
      write: (chunk) => {
        const parts = (rest + chunk).split('\n')
        rest = parts.pop()!.slice(0, 2 * lineLengthMax)
        parts.forEach(add)
      },
      end: () => {
        if (rest) add(rest)
        rest = ''
      },
    }
  }

  lines(): readonly LogLine[] {
    this.#lines = this.#lines.sort((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0)).slice(-linesMax)
    return [...this.#lines]
  }
}
