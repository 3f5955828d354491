import { askHolder } from '../../lab/checkpoints/control.ts'
import { runningLab } from '../running-lab.ts'

const howToStart = ': open the Orrery app, or run "orrery serve --headless --allow-assistant"'

/** Finds the lab anew for each call, so the user can start, switch and quit labs while the assistant runs. */
export class LabLink {
  readonly #name: string | undefined
  readonly #closed = new AbortController()
  /** The processes that show this assistant as connected. */
  readonly #connected = new Set<number>()

  constructor(name: string | undefined) {
    this.#name = name
  }

  async call(client: string, tool: string, input: unknown, signal: AbortSignal): Promise<string> {
    const { folder, name, pid } = runningLab(this.#name, howToStart)
    if (!this.#connected.has(pid)) {
      this.#connected.add(pid)
      const forget = (): void => void this.#connected.delete(pid)
      askHolder(folder, name, pid, { folder, assistant: { client } }, this.#closed.signal).then(forget, forget)
    }
    const { text } = await askHolder(folder, name, pid, { folder, assistant: { tool, input } }, signal)
    if (text === undefined) throw new Error('The lab runs in an older release of Orrery, which serves no assistant.')
    return text
  }

  close(): void {
    this.#closed.abort()
  }
}
