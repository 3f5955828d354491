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
export const markedRun = async (
  lab: SimulatedLab,
  command: string,
  more: Partial<ConsoleOpen> = {},
): Promise<MarkedRun> => (await markedRuns(lab, [{ command, ...more }]))[0]!

/** Runs several sessions side by side. */
export async function markedRuns(
  { cluster }: SimulatedLab,
  opens: readonly Partial<ConsoleOpen>[],
): Promise<MarkedRun[]> {
  const sessions = new ConsoleSessions(cluster)
  let running = opens.length
  const outputs = opens.map((more, id) => {
    const terminal = { tty: true, stdin: true, columns: 200, rows: 50, takesMarks: true }
    const open: ConsoleOpen = { type: 'open', id, machine: '', ...terminal, ...more }
    const decoder = new TextDecoder()
    const writes: { shown: string; marks: readonly Mark[] }[] = []
    cluster.inputs.enter(consoleLabel, open, () =>
      sessions.apply(open, {
        onOutput: (_, bytes, marks = []) => void writes.push({ shown: decoder.decode(bytes, { stream: true }), marks }),
        onExit: () => void running--,
      }),
    )
    return { open, writes }
  })
  await cluster.kernel.runWhile(() => running > 0, 300_000)
  return outputs.map(({ open, writes }) => {
    const text = writes.map(({ shown }) => shown).join('')
    return {
      text: open.tty ? text.replaceAll('\r\n', '\n') : text,
      marks: writes.flatMap(({ marks }) => marks),
      spans: writes.flatMap(({ shown, marks }) => terminalSpans(shown, marks)),
    }
  })
}
