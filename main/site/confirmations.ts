import type { LabFrame } from '../../preload/contract/frames.ts'
import { frameText } from '../../preload/contract/json-frames.ts'
import type { StoredFolder } from './files/stored-folder.ts'

/**
 * The lab takes a written file as kept, but here it is only in memory, and the page can end at any moment. So the
 * answer to a call waits until the files are stored. Later frames wait behind it, to stay in order.
 */
export function sendOnceStored(home: StoredFolder, send: (text: string) => void): (frame: LabFrame) => void {
  let sent: Promise<void> = Promise.resolve()
  return (frame) => {
    const text = frameText(frame)
    const stored = frame.type === 'result' ? home.saveWork() : undefined
    sent = Promise.all([sent, stored]).then(() => send(text))
  }
}
