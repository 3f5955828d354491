import { stripVTControlCharacters } from 'node:util'
import type { Cluster } from '../../../main/cluster/cluster.ts'
import { consoleLabel, ConsoleSessions, type ConsoleInput } from '../../../main/cluster/console/console-sessions.ts'
import type { Mark } from '../../../preload/contract/terminal-marks.ts'
import { terminalSpans } from '../../support/spans.ts'

const blockLinesMax = 4

/** Writes a run of equal lines, or of equal groups of lines, once. How often a command retries depends on timing. */
function withoutRepetitions(lines: readonly string[]): string[] {
  const result: string[] = []
  for (let at = 0; at < lines.length;) {
    const repeatsOf = (size: number): number => {
      let end = at + size
      while (end < lines.length && lines[end] === lines[end - size]) end++
      return Math.floor((end - at) / size)
    }
    const size = Array.from({ length: blockLinesMax }, (_, index) => index + 1).find((each) => repeatsOf(each) > 2)
    result.push(...lines.slice(at, at + (size ?? 1)), ...(size ? ['[and so on]'] : []))
    at += size ? size * repeatsOf(size) : 1
  }
  return result
}

/**
 * One command line in a terminal of its own on the first machine, as the window opens it. It takes marks, so the
 * checked-in text proves that they change no byte.
 */
export class TerminalRun {
  static #count = 0
  exitCode: number | undefined
  readonly #id = ++TerminalRun.#count
  readonly #cluster: Cluster
  readonly #sessions: ConsoleSessions
  readonly #decoder = new TextDecoder()
  #unread = ''
  readonly #unchecked: [shown: string, marks: readonly Mark[]][] = []

  constructor(cluster: Cluster, command: string) {
    this.#cluster = cluster
    this.#sessions = new ConsoleSessions(cluster)
    const terminal = { tty: true, stdin: true, columns: 160, rows: 500, isInWindow: true, takesMarks: true }
    this.#enter({ type: 'open', id: this.#id, machine: '', command, ...terminal })
  }

  /** What it has printed since the last call. Throws if a span in it is malformed. */
  read(): string {
    for (const [shown, marks] of this.#unchecked.splice(0)) terminalSpans(shown, marks)
    const lines = stripVTControlCharacters(this.#unread).split(/\r*\n/)
    this.#unread = ''
    return withoutRepetitions(lines.map((line) => line.slice(line.lastIndexOf('\r') + 1).trimEnd()))
      .join('\n')
      .trimEnd()
  }

  interrupt(): void {
    this.#enter({ type: 'input', id: this.#id, bytes: btoa('\x03') })
  }

  #enter(input: ConsoleInput): void {
    this.#cluster.inputs.enter(consoleLabel, input, () =>
      this.#sessions.apply(input, {
        onOutput: (_, bytes, marks) => {
          const shown = this.#decoder.decode(bytes, { stream: true })
          this.#unread += shown
          if (marks) this.#unchecked.push([shown, marks])
        },
        onExit: (code) => void (this.exitCode = code),
      }),
    )
  }
}
