import {
  consoleLabel,
  ConsoleSessions,
  type ConsoleInput,
  type ConsoleOpen,
} from '../../../main/cluster/console/console-sessions.ts'
import type { Mark } from '../../../preload/contract/terminal-marks.ts'
import type { SimulatedLab } from './simulated-lab.ts'

/** A terminal on a machine of a simulated lab. Its keystrokes take the same path as the console's. */
export class TestTerminal {
  static #ids = 0
  text = ''
  errors = ''
  readonly marks: Mark[] = []
  exit: { code: number; lost: boolean } | undefined
  readonly #lab: SimulatedLab
  readonly #sessions: ConsoleSessions
  readonly #id = ++TestTerminal.#ids

  constructor(lab: SimulatedLab, open: Partial<ConsoleOpen> = {}) {
    this.#lab = lab
    this.#sessions = new ConsoleSessions(lab.cluster)
    this.#enter({
      type: 'open',
      id: this.#id,
      machine: 'worker-1',
      tty: true,
      stdin: true,
      columns: 120,
      rows: 30,
      ...open,
    })
  }

  #enter(input: ConsoleInput, how: 'input' | 'instantInput' = 'input'): void {
    this.#lab.cluster.kernel[how](consoleLabel, input, () =>
      this.#sessions.apply(input, {
        onOutput: (stream, bytes, marks = []) => {
          for (const mark of marks) this.marks.push(mark)
          if (stream === 'stdout') this.text += new TextDecoder().decode(bytes)
          else this.errors += new TextDecoder().decode(bytes)
        },
        onExit: (code, lost) => {
          this.exit = { code, lost }
        },
      }),
    )
  }

  async type(text: string, ms = 3_000): Promise<string> {
    const before = this.text.length
    this.#enter({ type: 'input', id: this.#id, bytes: btoa(text) })
    await this.#lab.cluster.kernel.runFor(ms)
    return this.text.slice(before)
  }

  /** Types as into a paused lab, whose clock does not move. */
  async typePaused(text: string): Promise<string> {
    const before = this.text.length
    this.#enter({ type: 'input', id: this.#id, bytes: btoa(text) }, 'instantInput')
    // The lab's own pacer runs such an input.
    const { kernel } = this.#lab.cluster
    do await new Promise((resolve) => setTimeout(resolve, 5))
    while (kernel.hasInstantEvents || kernel.isRunning)
    return this.text.slice(before)
  }

  close(): void {
    this.#enter({ type: 'close', id: this.#id })
  }
}

/** Runs one command through a machine's shell. */
export async function runOnMachine(
  lab: SimulatedLab,
  command: string,
  machine = 'worker-1',
): Promise<{ out: string; err: string; code: number | undefined }> {
  const terminal = new TestTerminal(lab, { machine, command, tty: false, stdin: false })
  await lab.until(() => terminal.exit !== undefined, 60_000, command)
  return { out: terminal.text, err: terminal.errors, code: terminal.exit?.code }
}
