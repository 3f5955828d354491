import type { AndOr, Command, CompoundList, ParsedScript, PipelineNode } from 'unbash'
import type { ShellFlavour } from '../state.ts'

/**
 * A shell can exec its last command instead of forking it. This decides which process is PID 1 of a container, and
 * therefore which one receives SIGTERM.
 */

/** The last command of a subshell's body. */
export function finalCommand(node: PipelineNode | AndOr): Command | undefined {
  if (node.type === 'Subshell') return lastOf(node.body, false)
  return node.type === 'Command' ? node : undefined
}

/** The last command of `sh -c`, if the shell would exec it. Debian's dash never does. */
export function finalCommandOfArgument(script: ParsedScript, text: string, flavour: ShellFlavour): Command | undefined {
  const last = flavour === 'dash' ? undefined : lastOf(script, flavour === 'ash')
  if (!last) return undefined
  // The shell execs a command only if it has already read to the end of the script, so trailing text matters.
  const after = text.slice(script.commands.at(-1)!.end)
  if (flavour === 'ash') return after.includes('\n') ? undefined : last
  const previous = script.commands.at(-2)
  const afterJob = previous?.background && !text.slice(previous.end, last.pos).includes('\n')
  return /\n[\s\S]/.test(after) || last.redirects.length > 0 || afterJob ? undefined : last
}

function lastOf({ commands }: Pick<CompoundList, 'commands'>, entersGroups: boolean): Command | undefined {
  const statement = commands.at(-1)
  if (!statement || statement.background) return undefined
  const node = statement.command.type === 'AndOr' ? statement.command.commands.at(-1)! : statement.command
  if (entersGroups && node.type === 'BraceGroup') return lastOf(node.body, true)
  return node.type === 'Command' ? node : undefined
}
