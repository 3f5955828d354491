import { isSpan, movedTo } from '../../../../main/text/marked-output.ts'
import type { MarkedOutput } from '../../../../preload/contract/terminal-marks.ts'

/** In characters. It holds about 40,000 rows of a table. */
export const logSizeMax = 4 * 1024 * 1024
/** What a piece costs beside its text, so that a million echoed keys are not all kept. */
const pieceSize = 64

/** A screen's latest output as it arrived, which outlasts the scrollback and `clear`. Offsets count from its opening. */
export class OutputLog {
  readonly #pieces: (MarkedOutput & { readonly at: number })[] = []
  #size = 0
  #end = 0

  /** The offset of the oldest character that is kept. */
  get start(): number {
    return this.#pieces[0]?.at ?? this.#end
  }

  get end(): number {
    return this.#end
  }

  add({ data, marks }: MarkedOutput): void {
    if (data === '') return
    this.#pieces.push({ at: this.#end, data, marks })
    this.#end += data.length
    this.#size += data.length + pieceSize
    while (this.#size > logSizeMax && this.#pieces.length > 1)
      this.#size -= this.#pieces.shift()!.data.length + pieceSize
  }

  /** What is kept of the output between two offsets, with its spans and without its moments. */
  slice(from: number, to: number): MarkedOutput[] {
    const first = Math.max(
      0,
      this.#pieces.findLastIndex(({ at }) => at <= from),
    )
    return this.#pieces
      .slice(first)
      .filter(({ at, data }) => Math.max(at, from) < Math.min(at + data.length, to))
      .map(({ at, data, marks = [] }) => {
        const [start, end] = [Math.max(0, from - at), to - at]
        const spans = marks.filter((mark) => isSpan(mark) && mark[0] >= start && mark[0] + mark[1] <= end)
        return { data: data.slice(start, end), marks: spans.map((span) => movedTo(span, span[0] - start)) }
      })
  }
}
