/** A search's answer in words, which the window's card and `orrery problems` share. */
import type {
  BisectProgress,
  BisectResult,
  HistoryGap,
  OtherChange,
  Undo,
  UserChange,
} from '../../../preload/contract/bisect.ts'
import { code } from '../../text/marked-text.ts'
import { counted } from '../../text/number.ts'
import { clockText } from '../../text/time.ts'

export interface BisectText {
  readonly verdict: string
  /** Whole sentences. Backticks mark commands. */
  readonly detail: string
}

export const named = ({ title, time }: UserChange): string => `${code(title)} at ${clockText(time)}`

function foundText(change: UserChange, other: OtherChange | undefined): string {
  const undo = 'Undoing it alone ends the problem.'
  switch (other?.role) {
    case undefined:
      return `It stopped working after ${named(change)}. ${undo}`
    case 'exposed':
      return `The cause is ${named(change)}. ${undo} It showed only after ${named(other)}.`
    case 'created':
      return `The cause is ${named(change)}. ${undo} What fails came later, with ${named(other)}, and has never worked.`
    case 'together':
      return `It fails only with both ${named(change)} and ${named(other)}. Undoing either ends the problem.`
    case 'also':
      return `It stopped working after ${named(change)}, and ${named(other)} breaks it too. Undoing both ends the problem.`
  }
}

function gapText({ reason, until }: HistoryGap, changes: number): string {
  const time = clockText(until)
  if (reason === 'limit') return `It failed before ${time}, and the lab has had too many changes to keep earlier ones.`
  const since = changes > 0 ? 'It fails without any change made since.' : 'Nothing has been changed since.'
  return `The lab restarted at ${time}, and earlier changes cannot be searched. ${since}`
}

export function progressText({ state, experiments, changes }: BisectProgress): BisectText {
  return {
    verdict: state === 'searching' ? 'Looking for when it broke' : 'Undoing the suspects in hidden branches',
    detail: `${counted(experiments, 'experiment')} done, on ${counted(changes, 'change')}`,
  }
}

export function bisectText(result: BisectResult): BisectText {
  if (result.state === 'refused') return { verdict: 'The change cannot be searched for', detail: result.message }
  const tried = `${counted(result.experiments, 'experiment')} on ${counted(result.changes, 'change')}`
  const told = (verdict: string, detail: string): BisectText => ({
    verdict: result.changes > 0 ? `${verdict} (${tried})` : verdict,
    detail,
  })
  switch (result.state) {
    case 'found':
      return told('Found the change', foundText(result.change, result.other))
    case 'unconfirmed': {
      const repair = result.repair ? ' The repair below ends it.' : ''
      const doubt = 'No undo that was tried repairs it, so that may not be the cause.'
      return told(
        'Found when it broke',
        `It works before ${named(result.change)}, and fails after it. ${doubt}${repair}`,
      )
    }
    case 'never-worked':
      return told(
        'It has never worked',
        `It has failed since ${named(result.change)}. Undoing earlier changes does not help.`,
      )
    case 'older': {
      const { gap, changes } = result
      if (!gap) return told('No change found', 'It fails without any of the changes made since the lab was created.')
      return told(gap.reason === 'restart' ? 'A restart erased the history' : 'No change found', gapText(gap, changes))
    }
    case 'passing':
      return told('No change found', 'It ended in a branch in which nothing was undone, so it may end by itself.')
  }
}

/** What ended the problem in a branch. */
export function testedUndo(result: BisectResult): Undo | undefined {
  return result.state === 'found' ? result.undo : result.state === 'unconfirmed' ? result.repair : undefined
}
