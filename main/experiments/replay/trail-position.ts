const minuteMs = 60_000
/** A replay of less than this costs little more than a start. */
const runMsMin = 10 * minuteMs
const linesMax = 5
/** Counted apart from the lines, because a mistake is usually followed by several reads. */
const changesMax = 3
/** Bounds what is left to replay for a branch before the last command. */
const spanMsMax = 10 * minuteMs
/** A command starts before its first write. */
const marginMs = 30_000

/** Lab times. The lists are oldest first. */
export interface RunActivity {
  readonly epoch: number
  readonly now: number
  /** Lines typed in the nodes' terminals. */
  readonly lines: readonly number[]
  /** The user's API writes and faults. */
  readonly changes: readonly number[]
  /** The latest moment that was branched. The next experiment is likely to start near it. */
  readonly branchedAt?: number | undefined
}

/** The lab time at which a trailing replay should wait, or undefined if the run is too short to need one. */
export function trailPosition({ epoch, now, lines, changes, branchedAt = 0 }: RunActivity): number | undefined {
  // Waiting in the first half of the run would cost the next command more than it saves the old one.
  const recent = [...lines.slice(-linesMax), ...changes.slice(-changesMax), branchedAt].filter(
    (time) => time > (epoch + now) / 2,
  )
  const last = Math.max(...recent)
  const anchor =
    recent.length > 0
      ? Math.min(...recent.filter((time) => time >= last - spanMsMax))
      : now - (now % minuteMs) - minuteMs
  return anchor - epoch >= runMsMin ? anchor - marginMs : undefined
}
