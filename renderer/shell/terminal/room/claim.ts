/** A part of the screen, in cells. */
export interface Extent {
  readonly rows: number
  readonly columns: number
}

export const noClaim: Extent = { rows: 0, columns: 0 }

/** What a command line has printed and done so far. */
export interface Answer {
  /** Its rows include the line itself and the next prompt. Its columns are those of its widest table. */
  readonly size: Extent
  /** What each of its commands did to the cluster, in order. A program such as `cat` is not listed. */
  readonly effects: readonly ('read' | 'change')[]
  readonly isRunning: boolean
  /** The terminal has already grown for this line. */
  readonly hasGrown: boolean
  /** A tour's text discusses the output, also that of a change. */
  readonly isDiscussed: boolean
}

/** Ages and restarts widen a table from one read to the next, which should not move the terminal again. */
const withSlack = (columns: number): number => columns && Math.ceil((columns + 4) / 10) * 10

/**
 * Decides how much of the screen the terminal asks for after `answer`, if it has `held` so far. Reads only ever add to
 * that, so the terminal does not go back and forth between two of them.
 */
export function claimAfter(held: Extent, answer: Answer, usualRows: number): Extent {
  const { size, effects, isRunning, hasGrown, isDiscussed } = answer
  const columns = withSlack(size.columns)
  if (effects.includes('change')) {
    const endsWithAnswer = !isRunning && (effects.at(-1) === 'read' || isDiscussed)
    return endsWithAnswer ? { rows: size.rows, columns } : noClaim
  }
  // Output that keeps coming gets all the rows at once, instead of one with each line.
  const keepsComing = (isRunning || hasGrown) && size.rows > Math.max(held.rows, usualRows)
  return { rows: keepsComing ? Infinity : Math.max(held.rows, size.rows), columns: Math.max(held.columns, columns) }
}
