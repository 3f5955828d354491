import { consoleLabel, ConsoleSessions, type ConsoleOpen } from '../../../main/cluster/console/console-sessions.ts'
import type { Mark } from '../../../preload/contract/terminal-marks.ts'
import { terminalSpans, type ShownSpan } from '../../support/spans.ts'
import type { SimulatedLab } from '../support/simulated-lab.ts'

export interface MarkedRun {
  /** Standard output and error, without the CR that a terminal adds. */
  readonly text: string
  readonly marks: readonly Mark[]
  readonly spans: readonly ShownSpan[]
}

/** Runs a command on the first machine, by default in a terminal that takes marks, and checks every span. */
export async function markedRun(
  lab: SimulatedLab,
  command: string,
  more: Partial<ConsoleOpen> = {},
): Promise<MarkedRun> {
  const { cluster } = lab
  const terminal = { tty: true, stdin: true, columns: 200, rows: 50, takesMarks: true }
  const open: ConsoleOpen = { type: 'open', id: 1, machine: '', command, ...terminal, ...more }
  const decoder = new TextDecoder()
  const writes: { shown: string; marks: readonly Mark[] }[] = []
  let isOver = false
  cluster.inputs.enter(consoleLabel, open, () =>
    new ConsoleSessions(cluster).apply(open, {
      onOutput: (_, bytes, marks = []) => void writes.push({ shown: decoder.decode(bytes, { stream: true }), marks }),
      onExit: () => void (isOver = true),
    }),
  )
  await cluster.kernel.runWhile(() => !isOver, 300_000)
  const text = writes.map(({ shown }) => shown).join('')
  return {
    text: open.tty ? text.replaceAll('\r\n', '\n') : text,
    marks: writes.flatMap(({ marks }) => marks),
    spans: writes.flatMap(({ shown, marks }) => terminalSpans(shown, marks)),
  }
}
