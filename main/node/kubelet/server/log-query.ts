import { quote } from '../../../api/machinery/go-text.ts'
import { nanoTime, parseTime } from '../../../api/machinery/time.ts'
import type { LogLineOfContainer } from '../../cri.ts'

/** Parsed PodLogOptions. */
export interface LogQuery {
  readonly follow: boolean
  readonly previous: boolean
  readonly timestamps: boolean
  readonly tailLines: number | undefined
  /** Virtual ms. */
  readonly since: number | undefined
  readonly limitBytes: number | undefined
  readonly stream: 'stdout' | 'stderr' | undefined
}

/** Parses the query of /containerLogs, or returns an error message. */
export function logQuery(query: URLSearchParams, now: number): LogQuery | string {
  const whole = (name: string): number | undefined | string => {
    const text = query.get(name)
    if (text === null || text === '') return undefined
    return /^-?\d+$/.test(text) ? Number(text) : `strconv.ParseInt: parsing ${quote(text)}: invalid syntax`
  }
  const tailLines = whole('tailLines')
  const limitBytes = whole('limitBytes')
  const sinceSeconds = whole('sinceSeconds')
  for (const value of [tailLines, limitBytes, sinceSeconds]) if (typeof value === 'string') return value
  const sinceTime = query.get('sinceTime')
  const since =
    typeof sinceSeconds === 'number' ? now - sinceSeconds * 1000 : sinceTime ? parseTime(sinceTime) : undefined
  const stream = query.get('stream')
  return {
    follow: flag(query.get('follow')),
    previous: flag(query.get('previous')),
    timestamps: flag(query.get('timestamps')),
    tailLines: typeof tailLines === 'number' && tailLines >= 0 ? tailLines : undefined,
    since,
    limitBytes: typeof limitBytes === 'number' && limitBytes >= 0 ? limitBytes : undefined,
    stream: stream === 'Stdout' ? 'stdout' : stream === 'Stderr' ? 'stderr' : undefined,
  }
}

function flag(text: string | null): boolean {
  return text === 'true' || text === '1'
}

/** Formats log lines for a response, and enforces limitBytes. */
export class LogPrinter {
  readonly #query: LogQuery
  #left: number
  /** The runtime stores a long line in parts, and only the first gets a timestamp. */
  #isNewLine = true

  constructor(query: LogQuery) {
    this.#query = query
    this.#left = query.limitBytes ?? Infinity
  }

  /** True once the limit is reached. */
  get full(): boolean {
    return this.#left <= 0
  }

  /** Formats one line, or returns undefined if it is filtered out. */
  print(line: LogLineOfContainer): Uint8Array | undefined {
    const { since, stream, timestamps } = this.#query
    if (this.full || (since !== undefined && line.time < since) || (stream !== undefined && stream !== line.stream))
      return undefined
    const stamp =
      timestamps && this.#isNewLine ? new TextEncoder().encode(`${nanoTime(line.time)} `) : new Uint8Array(0)
    this.#isNewLine = !line.partial
    const end = line.partial ? 0 : 1
    let bytes = new Uint8Array(stamp.length + line.bytes.length + end)
    bytes.set(stamp)
    bytes.set(line.bytes, stamp.length)
    if (end) bytes[bytes.length - 1] = 10
    if (bytes.length > this.#left) bytes = bytes.slice(0, this.#left)
    this.#left -= bytes.length
    return bytes
  }
}

/** Applies `since`, `stream` and `tailLines`. Lines are oldest first. */
export function selectLines(lines: readonly LogLineOfContainer[], query: LogQuery): readonly LogLineOfContainer[] {
  const { since, tailLines, stream } = query
  let selected = lines
  if (since !== undefined || stream !== undefined)
    selected = selected.filter(
      (line) => (since === undefined || line.time >= since) && (stream === undefined || line.stream === stream),
    )
  return tailLines === undefined ? selected : tailLines === 0 ? [] : selected.slice(-tailLines)
}
