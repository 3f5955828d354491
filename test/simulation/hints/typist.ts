import type { Cluster } from '../../../main/cluster/cluster.ts'
import type { CommandResult } from '../../../main/cluster/console/run-command.ts'
import { hintedTerminal, type Type } from '../../../main/explain/hints/testing/hinted-terminal.ts'
import { isShownInLessons } from '../../../preload/contract/hints.ts'
import { CarriedShell } from './carried-shell.ts'
import { unitsOf } from './damage.ts'

/** A background job ends with its shell, so what follows it stays on its line. */
function linesOf(script: string): string[] {
  const texts = unitsOf(script).map(({ text }) => text)
  const job = texts.findIndex((text) => /\s&(?:\s|$)/.test(text))
  return job < 0 ? texts : [...texts.slice(0, job), texts.slice(job).join('\n')]
}

/** Types right answers one statement at a time, so that each has its story and could get a hint. */
export class Typist {
  /** The statements that worked and got a hint, with its text. */
  readonly falseHints: string[] = []
  readonly #type: Type

  constructor(cluster: Cluster) {
    this.#type = hintedTerminal(cluster)
  }

  async type(script: string): Promise<CommandResult> {
    const result = { exitCode: 0, output: '' }
    const shell = new CarriedShell(this.#type, script)
    for (const text of linesOf(script)) {
      const { exitCode, output, hint } = await shell.run(text)
      if (exitCode === undefined) throw new Error(`${text} did not end\n${output}`)
      // A pipe or a loop hides the exit code of a call that failed.
      const hasWorked = exitCode === 0 && !/^curl: \(\d+\) /m.test(output)
      if (hasWorked && hint && isShownInLessons(hint)) this.falseHints.push(`${text}: ${hint.text}`)
      result.exitCode = exitCode
      result.output += output
    }
    return result
  }
}
