import { typedCommandsMax, type TypedCommand } from '../../preload/contract/moment.ts'
import type { Kernel } from '../kernel/kernel.ts'
import { onCommandLine } from '../node-commands/host/command-lines.ts'

const textLengthMax = 300

/** The latest command lines of the nodes' terminals, including those that send no API request. */
export class TypedCommands {
  readonly #commands: TypedCommand[] = []

  constructor(kernel: Kernel) {
    onCommandLine(kernel, (machine, text) => {
      const before = { time: kernel.now(), events: kernel.executed - 1 }
      this.#commands.unshift({ machine, text: text.slice(0, textLengthMax), before })
      this.#commands.splice(typedCommandsMax)
    })
  }

  /** Newest first. */
  list(): readonly TypedCommand[] {
    return [...this.#commands]
  }
}
