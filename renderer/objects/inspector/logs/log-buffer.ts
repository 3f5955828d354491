export interface LogLine {
  readonly id: number
  /** RFC 3339 with nine decimals, so it sorts as text. */
  readonly time: string
  readonly pod: string
  readonly container: string
  readonly text: string
}

export interface LogWriter {
  write(chunk: string): void
  /** Returns how many lines the response had. */
  end(): number
}

/** Where a line matches a search, as an index into its text, or -1. */
export type LineSearch = (line: LogLine) => number

interface Position {
  readonly oldest: string
  newest: string
  /** How many lines have the newest time. */
  count: number
}

export const linesMax = 5_000
/** A longer line is shown in part. */
const lineLengthMax = 4_000
/** The kubelet starts a new file at this size, so no line is longer. */
const logBytesMax = 10 * 1024 * 1024
let nextId = 0

export const byTime = (a: LogLine, b: LogLine): number => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0)

function excerpt(text: string, match: number): string {
  const from = match > lineLengthMax / 2 ? match - lineLengthMax / 2 : 0
  return `${from > 0 ? '…' : ''}${text.slice(from, from + lineLengthMax)}… (line truncated)`
}

/** The newest lines of several containers, in timestamp order. With a search, it keeps only those that match. */
export class LogBuffer {
  /** Lines were left out before the first that it has. */
  hasOlderLines = false
  hasTruncatedLines = false
  #lines: LogLine[] = []
  readonly #positions = new Map<string, Position>()
  readonly #search: LineSearch | undefined

  constructor(search?: LineSearch) {
    this.#search = search
  }

  /** The times of the first and the last line that a container's responses had, kept or not. */
  span(pod: string, container: string): Readonly<Position> | undefined {
    return this.#positions.get(`${pod}/${container}`)
  }

  /** Returns a writer for the chunks of one response. Lines that an earlier response delivered are skipped. */
  writer(pod: string, container: string): LogWriter {
    let position = this.#positions.get(`${pod}/${container}`)
    const seen = position?.newest
    // A tail may have begun among the lines of one instant, and then their count is not known.
    let repeats = this.hasOlderLines && position?.oldest === seen ? Infinity : (position?.count ?? 0)
    let [rest, time, received] = ['', '', 0]
    const add = (line: string): void => {
      received++
      const stamp = /^(\d{4}-[\d-]+T[\d:.]+Z) /.exec(line)
      time = stamp?.[1] ?? time
      if (seen !== undefined && (time < seen || (time === seen && repeats-- > 0))) return
      if (!position) this.#positions.set(`${pod}/${container}`, (position = { oldest: time, newest: time, count: 0 }))
      position.count = time === position.newest ? position.count + 1 : 1
      position.newest = time
      const text = line.slice(stamp?.[0].length).replace(/\p{Cc}\[[\d;]*[mK]/gu, '')
      this.#keep({ id: nextId++, time, pod, container, text })
    }
    return {
      write: (chunk) => {
        const [first = '', ...others] = chunk.split('\n')
        if (rest.length < logBytesMax) rest += first
        for (const part of others) {
          add(rest)
          rest = part
        }
      },
      end: () => {
        if (rest) add(rest)
        rest = ''
        return received
      },
    }
  }

  lines(): readonly LogLine[] {
    this.hasOlderLines ||= this.#lines.length > linesMax
    this.#lines = this.#lines.sort(byTime).slice(-linesMax)
    return [...this.#lines]
  }

  #keep(line: LogLine): void {
    const match = this.#search?.(line) ?? 0
    if (match < 0) return
    const isLong = line.text.length > lineLengthMax
    this.hasTruncatedLines ||= isLong
    if (this.#lines.push(isLong ? { ...line, text: excerpt(line.text, match) } : line) > 2 * linesMax) this.lines()
  }
}
