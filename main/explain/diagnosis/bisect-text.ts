/** A search's answer in words, which the window's card and `orrery problems` share. */
import type {
  BisectProgress,
  BisectResult,
  HistoryGap,
  OtherChange,
  Undo,
  UserChange,
} from '../../../preload/contract/bisect.ts'
import { code, prose, type Prose } from '../../text/marked-text.ts'
import { counted } from '../../text/number.ts'
import { clockText } from '../../text/time.ts'

export interface BisectText {
  readonly verdict: string
  /** Whole sentences. Backticks mark commands. */
  readonly detail: Prose
}

export const named = ({ title, time }: UserChange): Prose => prose`${code(title)} at ${clockText(time)}`

function foundText(change: UserChange, other: OtherChange | undefined): Prose {
  const undo = 'Undoing only that change ends the problem.'
  switch (other?.role) {
    case undefined:
      return prose`It stopped working after ${named(change)}. ${undo}`
    case 'exposed':
      return prose`The cause is ${named(change)}. ${undo} The problem appeared only after ${named(other)}.`
    case 'created':
      return prose`The cause is ${named(change)}. ${undo} The object that fails was created later, by ${named(other)}, and has never worked.`
    case 'together':
      return prose`Two changes cause it together: ${named(change)} and ${named(other)}. Undoing either change ends the problem.`
    case 'also':
      return prose`It stopped working after ${named(change)}, and ${named(other)} breaks it too. Undoing both changes ends the problem.`
  }
}

function gapText({ reason, until }: HistoryGap, changes: number): string {
  const time = clockText(until)
  if (reason === 'limit')
    return `It was already failing at ${time}. The lab keeps a limited number of changes, so Orrery cannot search the earlier ones.`
  const since =
    changes > 0
      ? 'It also fails without the changes that were made since then.'
      : 'Nothing has been changed since then.'
  return `The lab restarted at ${time}, so Orrery cannot search the changes before that. ${since}`
}

export function progressText({ state, experiments, changes }: BisectProgress): BisectText {
  return {
    verdict: state === 'searching' ? 'Looking for when it broke' : 'Undoing the suspects in hidden branches',
    detail: `${counted(experiments, 'experiment')} done, on ${counted(changes, 'change')}`,
  }
}

export function bisectText(result: BisectResult): BisectText {
  if (result.state === 'refused') return { verdict: 'Orrery cannot search for the change', detail: result.message }
  const tried = `${counted(result.experiments, 'experiment')} on ${counted(result.changes, 'change')}`
  const withCounts = (verdict: string, detail: Prose): BisectText => ({
    verdict: result.changes > 0 ? `${verdict} (${tried})` : verdict,
    detail,
  })
  switch (result.state) {
    case 'found':
      return withCounts('Found the change', foundText(result.change, result.other))
    case 'unconfirmed': {
      const repair = result.repair ? ' The repair below ends the problem.' : ''
      const doubt = 'No undo that Orrery tried ended the problem, so that change may not be the cause.'
      return withCounts(
        'Found when it broke',
        prose`It works before ${named(result.change)}, and fails after it. ${doubt}${repair}`,
      )
    }
    case 'never-worked':
      return withCounts(
        'It has never worked',
        prose`It has failed since ${named(result.change)}. Undoing earlier changes does not help.`,
      )
    case 'older': {
      const { gap, changes } = result
      if (!gap)
        return withCounts(
          'No change found',
          'It also fails without the changes that were made since the lab was created.',
        )
      return withCounts(
        gap.reason === 'restart' ? 'A restart erased the history' : 'No change found',
        gapText(gap, changes),
      )
    }
    case 'passing':
      return withCounts(
        'No change found',
        'The problem ended in a test branch where nothing was undone, so it may end by itself.',
      )
  }
}

/** Returns the undo that ended the problem in a branch. */
export function testedUndo(result: BisectResult): Undo | undefined {
  if (result.state === 'found') return result.undo
  return result.state === 'unconfirmed' ? result.repair : undefined
}
