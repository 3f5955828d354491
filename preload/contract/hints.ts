import type { Prose } from '../../main/text/marked-text.ts'
import type { ShownFinding } from './finding.ts'
import type { EditedFile } from './terminal-marks.ts'

/** Says why a command in a simulated terminal failed or found nothing, and what to do. */
export interface Hint {
  readonly id: number
  /** The command in the history of the user's commands, if it ran a cluster tool. */
  readonly commandId?: string | undefined
  readonly machine: string
  /**
   * `syntax` needs no knowledge of the cluster's objects, so it gives no lesson's answer away. `effect` is about a
   * correct command that beginners often misjudge.
   */
  readonly topic: 'syntax' | 'cluster' | 'effect'
  /** It has no control characters. */
  readonly text: Prose
  /** The finding that the text tells, if the hint is about something that is broken. */
  readonly finding?: ShownFinding | undefined
  /** That finding's id in Problems. */
  readonly findingId?: string | undefined
  /** For a `cluster` hint, the rule without the cluster's objects. Lessons that hide diagnoses show it instead. */
  readonly rule?: Prose | undefined
  /** A quoted command line without control characters, for the terminal in which the mistake was made. */
  readonly correction?: string | undefined
  /** The correction holds a secret value, so it is typed but not shown. */
  readonly hasSecrets?: boolean | undefined
  /** The text of a kind configuration, from which the window offers to create a lab. */
  readonly kindConfig?: string | undefined
  readonly place?: HintPlace | undefined
}

/** The line of a manifest that a hint is about. The hint's text is `name`, a colon, and `mistake`. */
export interface HintPlace {
  /** `-` for standard input, which has no `file`. */
  readonly path: string
  /** Counted from 1. */
  readonly line: number
  readonly file?: EditedFile | undefined
  readonly name: Prose
  readonly mistake: Prose
}

/** Lessons and cards ask for such commands on purpose, and explain their effects themselves. */
export const isShownInLessons = ({ topic }: Pick<Hint, 'topic'>): boolean => topic !== 'effect'

/** What is left of a hint where diagnoses are hidden. */
export function withoutDiagnosis(hint: Hint): Hint | undefined {
  const { id, commandId, machine, topic, rule } = hint
  if (topic === 'syntax') return hint
  return rule === undefined ? undefined : { id, commandId, machine, topic: 'syntax', text: rule }
}

export interface HintState {
  /** Oldest first. */
  readonly recent: readonly Hint[]
  /** The hint for the last command line. Absent once the next one has started. */
  readonly currentId?: number | undefined
}

export const noHints: HintState = { recent: [] }

export interface HintStreams {
  /** Hints are worked out only while a window listens. An exam has none. */
  'hints.state': { readonly argument: null; readonly event: HintState }
}
