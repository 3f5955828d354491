import type { Mark, MarkedOutput, Span } from '../../preload/contract/terminal-marks.ts'

export const isSpan = (mark: Mark): mark is Span => mark[1] > 0

export const movedTo = (mark: Mark, at: number): Mark => (isSpan(mark) ? [at, mark[1], mark[2]] : [at, 0, mark[2]])

export function joinOutput(pieces: readonly MarkedOutput[]): MarkedOutput {
  if (pieces.length === 1) return pieces[0]!
  let data = ''
  const marks: Mark[] = []
  for (const piece of pieces) {
    for (const mark of piece.marks ?? []) marks.push(movedTo(mark, data.length + mark[0]))
    data += piece.data
  }
  return marks.length > 0 ? { data, marks } : { data }
}

/** The last `length` characters, with the marks that start in them. */
export function outputTail(output: MarkedOutput, length: number): MarkedOutput {
  const from = output.data.length - length
  if (from <= 0) return output
  const marks = output.marks?.filter(([at]) => at >= from).map((mark) => movedTo(mark, mark[0] - from))
  return { data: output.data.slice(from), ...(marks && { marks }) }
}

/** Cuts output after the first line break beyond every `length` characters, which cuts no span. */
export function splitOutput({ data, marks }: MarkedOutput, length: number): MarkedOutput[] {
  const pieces: MarkedOutput[] = []
  let from = 0
  let next = 0
  do {
    const to = data.indexOf('\n', from + length) + 1 || data.length
    const own: Mark[] = []
    for (; marks && next < marks.length && (to === data.length || marks[next]![0] < to); next++)
      own.push(movedTo(marks[next]!, marks[next]![0] - from))
    pieces.push({ data: data.slice(from, to), ...(own.length > 0 && { marks: own }) })
    from = to
  } while (from < data.length)
  return pieces
}

/** Moves the marks of a program's text to their places in `shown`, in which a terminal has put CR before each LF. */
export function withCarriageReturns(marks: readonly Mark[], shown: string): Mark[] {
  let added = 0
  let feed = shown.indexOf('\n')
  return marks.map((mark) => {
    for (; feed >= 0 && feed <= mark[0] + added; feed = shown.indexOf('\n', feed + 1)) added++
    return movedTo(mark, mark[0] + added)
  })
}
