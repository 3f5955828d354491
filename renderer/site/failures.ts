import { inTab } from './ask-to-start.ts'
import { saveAction } from './keep-storage.ts'
import type { LabWorker } from './lab-worker.ts'
import { setNotice, type Message } from './screens.ts'

const pingMs = 10_000
/** Pings are counted, not timed, so that a computer's sleep is not taken for a crash. */
const missedPingsMax = 2
const actions = { Reload: (): void => location.reload() }
const afterReload = 'A reload continues from what this browser has stored.'

export const lostConnection: Message = {
  title: 'Orrery is waiting for its site',
  lines: [
    'A part of Orrery has to load, and the site does not answer. Check your connection, and keep this page open.',
    'This is no fault in your cluster. It may stand still, and carries on when the site is back.',
  ],
}

export const missingFile: Message = {
  title: 'A part of Orrery did not load',
  lines: [
    'One of Orrery’s own files is missing, as when the site has changed since this page opened.',
    'This is no fault in your cluster, but it may stand still until you reload.',
    afterReload,
  ],
  actions,
}

export const failure = (message: string): Message => ({
  title: 'Orrery ran into an error',
  lines: [message, afterReload],
  actions,
})

export const storageProblem = (problem: string): Message => ({
  title: 'This browser is not storing your progress',
  lines: [`${problem} You can go on, but save your progress to a file before you close or reload this page.`],
  // A browser may refuse storage only to frames.
  actions: window === top ? saveAction : { ...inTab, ...saveAction },
})

/** A browser sends no event when a worker dies or hangs. */
export function reportSilence(lab: LabWorker): void {
  let missed = 0
  setInterval(() => {
    if (missed === missedPingsMax)
      setNotice('silence', { title: 'Orrery is not responding', lines: [afterReload], actions })
    if (missed++ > 0) return
    void lab.ping().then(() => {
      missed = 0
      setNotice('silence')
    })
  }, pingMs)
}
