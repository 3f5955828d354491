import type { WindowFrame } from '../../preload/contract/frames.ts'
import { drafts, unstored } from '../objects/editor/drafts.ts'
import { changesCluster } from '../shared/bridge/bridge.ts'
import type { LabWorker } from './lab-worker.ts'

const practiceCalls =
  /^(lesson\.(goTo|predict|writeFile)|exam\.(start|resume|retry)|(cards|quiz)\.start|files\.installChart|terminal\.enter|workspace\.write|branch\.create)$/

function isWork(frame: WindowFrame): boolean {
  if (frame.type !== 'call') return false
  // The terminal answers a program's queries by itself, with escape sequences.
  if (frame.name === 'terminal.write') return !/^\x1b(?!\[200~)/.test((frame.argument as { data: string }).data)
  return practiceCalls.test(frame.name) || changesCluster(frame.name, frame.argument)
}

export const hasUnstoredDrafts = (): boolean => [...unstored.keys()].some((key) => drafts.has(key))

/** Saves whenever the page may close. After any work it also asks, since terminals and the timeline end with the page. */
export function guardLeaving(lab: LabWorker): void {
  let hasWorked = false
  lab.onSend = (frame) => void (hasWorked ||= isWork(frame))
  addEventListener('beforeunload', (event) => {
    lab.post({ type: 'save' })
    if (lab.isRunning && (hasWorked || drafts.size > 0)) event.preventDefault()
  })
  document.addEventListener('visibilitychange', () => document.hidden && lab.post({ type: 'save' }))
}
