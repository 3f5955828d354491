import type { SeenCalls } from '../../../main/explain/application/application.ts'
import { partialPercent } from '../../../main/text/number.ts'
import { clockText } from '../../../main/text/time.ts'
import type { Correction } from '../../../preload/contract/picture.ts'

export const correctionTexts: Readonly<Record<Correction['type'], string>> = {
  added: 'added by you',
  'left-out': 'left out of policy drafts',
  hidden: 'hidden',
}

function paceText(perSecond: number): string {
  const [amount, unit] =
    perSecond >= 0.1
      ? [perSecond, 'second']
      : perSecond >= 1 / 90
        ? [perSecond * 60, 'minute']
        : [perSecond * 3_600, 'hour']
  const rounded = Number(amount.toPrecision(2))
  return `${rounded} ${rounded === 1 ? 'call' : 'calls'} per ${unit}`
}

/** `isOpen` says that a connection is being kept open. */
export function seenText({ perSecond, failedShare, lastAt }: SeenCalls, isOpen: boolean): string {
  const failed = failedShare === 0 ? 'none' : failedShare === 1 ? 'all' : `${partialPercent(failedShare)} %`
  const open = isOpen ? ' A connection is open.' : ''
  if (perSecond > 0) return `${paceText(perSecond)}, of which ${failed} failed.${open}`
  return `Last called at ${clockText(lastAt)}.${failedShare > 0 ? ` Of the last calls, ${failed} failed.` : ''}${open}`
}
