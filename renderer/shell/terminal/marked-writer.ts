import type { Terminal } from '@xterm/xterm'
import { isSpan } from '../../../main/text/marked-output.ts'
import type { MarkedOutput, Moment } from '../../../preload/contract/terminal-marks.ts'
import { inTone } from './tones.ts'

export type MomentListener = (moment: Moment, isReplay: boolean) => void

/** Writes marked output to xterm.js: spans in their colours, and each moment when the cursor has reached it. */
export class MarkedWriter {
  readonly #terminal: Pick<Terminal, 'write'>
  readonly #listeners: MomentListener[] = []

  constructor(terminal: Pick<Terminal, 'write'>) {
    this.#terminal = terminal
  }

  onMoment(listener: MomentListener): void {
    this.#listeners.push(listener)
  }

  write({ data, marks = [] }: MarkedOutput, isReplay: boolean, done: () => void): void {
    let text = ''
    let from = 0
    for (const mark of marks) {
      const [at, length] = mark
      text += data.slice(from, at)
      from = at + length
      if (isSpan(mark)) text += inTone(data.slice(at, from), mark[2])
      else {
        this.#terminal.write(text, () => this.#listeners.forEach((listener) => listener(mark[2], isReplay)))
        text = ''
      }
    }
    this.#terminal.write(text + data.slice(from), done)
  }
}
