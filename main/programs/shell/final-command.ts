import type { AndOr, Command, CompoundList, ParsedScript, PipelineNode } from 'unbash'
import type { ShellFlavour } from './state.ts'

/** A shell that has nothing left to do executes its last command in place. This decides which process is PID 1 of a
 *  container, and so which one gets SIGTERM. */

/** The last command of a subshell's body. */
export function finalCommand(node: PipelineNode | AndOr): Command | undefined {
  if (node.type === 'Subshell') return lastOf(node.body, false)
  return node.type === 'Command' ? node : undefined
}

/** The last command of `sh -c`. Debian's dash never executes it in place. */
export function finalCommandOfArgument(script: ParsedScript, text: string, flavour: ShellFlavour): Command | undefined {
  const last = flavour === 'dash' ? undefined : lastOf(script, flavour === 'ash')
  if (!last) return undefined
  // A shell that has not read to the end does not know that the command is the last.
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
