import type { Cluster } from '../../../main/cluster/cluster.ts'
import type { CommandResult } from '../../../main/cluster/console/run-command.ts'
import { hintedTerminal, type Type } from '../../../main/explain/hints/testing/hinted-terminal.ts'
import { isShownInLessons } from '../../../preload/contract/hints.ts'
import { unitsOf } from './damage.ts'

const marker = 'SHELL-STATE'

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
    // Each statement has a new shell, which gets the last one's variables, functions and folder.
    const names = [...new Set(script.match(/(?<![\w.-])[a-z_]\w*(?==)/gi))].join(' ')
    const save = `trap 'printf ${marker}; ${names && `declare -p ${names} 2>/dev/null;`} declare -f; echo "cd $PWD"' EXIT`
    let state = ''
    for (const text of linesOf(script)) {
      const line = ['. /etc/profile', state, save, text].join('\n')
      const { exitCode, output, hint } = await this.#type(line, { limitMs: 600_000 })
      if (exitCode === undefined) throw new Error(`${text} did not end\n${output}`)
      if (exitCode === 0 && hint && isShownInLessons(hint)) this.falseHints.push(`${text}: ${hint.text}`)
      const [printed, saved = state] = output.split(marker)
      state = saved
      result.exitCode = exitCode
      result.output += printed
    }
    return result
  }
}
