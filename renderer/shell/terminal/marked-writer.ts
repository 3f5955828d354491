import type { Terminal } from '@xterm/xterm'
import { isSpan } from '../../../main/text/marked-output.ts'
import type { MarkedOutput, Moment, SpanMeaning } from '../../../preload/contract/terminal-marks.ts'
import { inTone } from './tones.ts'

export type MomentListener = (moment: Moment, isReplay: boolean) => void

/** A span of a run, in which only text and line breaks lie between the spans. */
export interface RunSpan {
  /** How many line breaks follow the run's first span before this one. */
  readonly line: number
  /** From the start of its line. In the run's first line, from the start of the first span. */
  readonly at: number
  readonly text: string
  readonly meaning: SpanMeaning
}
/** It is called when the cursor is at the end of the run's first span. */
export type RunListener = (run: readonly RunSpan[]) => void

export const runLinesMax = 50
/** After these, only xterm.js knows where the cursor is. */
const movesCursor = /[^\P{Cc}\r\n]|\r(?!\n)|(?<!\r)\n/u

interface Write {
  readonly text: string
  readonly afterwards: (() => void)[]
}

/** Writes marked output to xterm.js: spans in their colours, and each moment when the cursor has reached it. */
export class MarkedWriter {
  readonly #terminal: Pick<Terminal, 'write'>
  readonly #listeners: MomentListener[] = []
  readonly #runListeners: RunListener[] = []
  #unparsed = 0

  constructor(terminal: Pick<Terminal, 'write'>) {
    this.#terminal = terminal
  }

  onMoment(listener: MomentListener): void {
    this.#listeners.push(listener)
  }

  onRun(listener: RunListener): void {
    this.#runListeners.push(listener)
  }

  write({ data, marks = [] }: MarkedOutput, isReplay: boolean, done: () => void): void {
    const writes: Write[] = []
    let text = ''
    const whenWritten = (action: () => void): void => {
      if (text || writes.length === 0) writes.push({ text, afterwards: [] })
      writes.at(-1)!.afterwards.push(action)
      text = ''
    }
    let from = 0
    let run: RunSpan[] | undefined
    let line = 0
    let lineStart = 0
    for (const mark of marks) {
      const [at, length] = mark
      const gap = data.slice(from, at)
      text += gap
      if (isSpan(mark)) {
        for (let feed = gap.indexOf('\n'); feed >= 0; feed = gap.indexOf('\n', feed + 1)) {
          line++
          lineStart = from + feed + 1
        }
        const own = data.slice(at, at + length)
        text += inTone(own, mark[2])
        if (line >= runLinesMax || movesCursor.test(gap)) run = undefined
        // A colour alone is no link, so typing and YAML cost the listeners nothing.
        if (mark[2].type !== 'tone') {
          if (!run) {
            const started = (run = [])
            whenWritten(() => this.#runListeners.forEach((listener) => listener(started)))
            line = 0
            lineStart = at
          }
          run.push({ line, at: at - lineStart, text: own, meaning: mark[2] })
        }
      } else {
        whenWritten(() => this.#listeners.forEach((listener) => listener(mark[2], isReplay)))
        run = undefined
      }
      from = at + length
    }
    text += data.slice(from)
    whenWritten(done)
    this.#send(writes)
  }

  /**
   * After a key, xterm.js parses one write at once, with whatever its callback writes, and leaves the others to a
   * timer. So an empty write must not come first, and the first write's callback sends the rest.
   */
  #send(writes: readonly Write[]): void {
    let next = 0
    const sendRest = (): void => {
      while (next < writes.length) {
        const { text, afterwards } = writes[next++]!
        const parsed = (): void => {
          this.#unparsed--
          for (const action of afterwards) action()
          sendRest()
        }
        if (this.#unparsed++ > 0 || text) this.#terminal.write(text, parsed)
        else parsed()
      }
    }
    sendRest()
  }
}
