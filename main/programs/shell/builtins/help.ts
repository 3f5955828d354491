import { runExternal } from '../execution/external.ts'
import { refusal } from '../shell-error.ts'
import { bashVersion, machineType } from '../variables/special-variables.ts'
import { builtinIndex } from './builtin-index.ts'
import { builtinInterfaces } from './builtin-interfaces.ts'
import { builtinError, out, type Builtin } from './builtin.ts'

/** Lists a node's commands. Containers and exams do not have it. */
export const nodeHelpPath = '/usr/libexec/orrery-help'

const keywords = /^(?:case|coproc|for|function|if|select|time|until|variables|while|\{|\(\(|\[\[|%)$/

function builtinList(columns: number): string {
  const width = Math.max(20, Math.floor(columns / 2))
  const cells = [...builtinIndex.values()].map(({ synopsis }) =>
    synopsis.length > width - 2 ? ` ${synopsis.slice(0, width - 3)}>` : ` ${synopsis}`,
  )
  const height = Math.ceil(cells.length / 2)
  const rows = cells
    .slice(0, height)
    .map((cell, row) => `${(cell.padEnd(width) + (cells[row + height] ?? '')).trimEnd()}\n`)
  return `GNU bash, version ${bashVersion} (${machineType})
These shell commands are defined internally.  Type \`help' to see this list.
Type \`help name' to find out more about the function \`name'.

${rows.join('')}`
}

/** As in bash, a name that is no builtin's whole name stands for those that begin with it. */
function topicsOf(pattern: string): string[] {
  return builtinIndex.has(pattern) ? [pattern] : [...builtinIndex.keys()].filter((name) => name.startsWith(pattern))
}

export const help: Builtin = async (shell, words, { flags, operands }) => {
  const { context, state } = shell
  if (operands.length === 0) {
    if (!context.files.exists(nodeHelpPath)) {
      await out(shell, builtinList(context.terminal?.columns ?? 80))
      return 0
    }
    await runExternal(shell, [nodeHelpPath])
    return state.status
  }
  const unlisted = operands.find(
    (name) => !builtinIndex.has(name) && (keywords.test(name) || /[*?]/.test(name) || builtinInterfaces.bash.has(name)),
  )
  if (unlisted) throw refusal('help for keywords, patterns and missing builtins', 'the command fails; name one builtin')
  const topics = operands.flatMap(topicsOf)
  const last = operands.at(-1)
  if (topics.length === 0)
    return builtinError(
      shell,
      words,
      `no help topics match \`${last}'.  Try \`help help' or \`man -k ${last}' or \`info ${last}'.`,
    )
  for (const name of topics) {
    const { synopsis, summary } = builtinIndex.get(name)!
    const sentence = `${summary.charAt(0).toUpperCase()}${summary.slice(1)}.`
    if (flags.has('d')) await out(shell, `${name} - ${sentence}\n`)
    else await out(shell, `${name}: ${synopsis}\n${flags.has('s') ? '' : `    ${sentence}\n`}`)
  }
  return 0
}
