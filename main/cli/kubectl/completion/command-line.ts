/** Reads the words before the one that is being completed. */
import type { Flag } from '../../../api/machinery/flags/flag.ts'
import { afterFlag } from '../../common/completion/protocol.ts'
import { Factory } from '../../common/connection/factory.ts'
import { parseCommandFlags } from '../../common/flags.ts'
import { globalFlags } from '../../common/global-flags.ts'
import type { Command, CommandContext } from '../command.ts'

export const withGlobalFlags = (own: readonly Flag[]): Flag[] => [
  ...own,
  ...globalFlags.filter((flag) => !own.some(({ name }) => name === flag.name)),
]

/** The context that the command would run in with the words given so far. Throws FlagError. */
export function contextAt(
  outer: CommandContext,
  path: string,
  own: readonly Flag[],
  given: readonly string[],
): CommandContext {
  const { values, args, argsBeforeDash } = parseCommandFlags(withGlobalFlags(own), given)
  const globals = values.inherited(globalFlags, (name) => own.some((flag) => flag.name === name))
  const factory = new Factory(globals, outer.streams, outer.environment, outer.factory.connector)
  return { ...outer, path: `kubectl ${path}`, flags: values, args, argsBeforeDash, factory }
}

export function subcommandsOf(root: Command, command: Command): Pick<Command, 'name' | 'short' | 'aliases'>[] {
  const visible: Pick<Command, 'name' | 'short' | 'aliases'>[] = (command.subcommands ?? []).filter(
    ({ hidden }) => !hidden,
  )
  if (command === root)
    visible.push(
      { name: 'help', short: 'Show how to use a command' },
      { name: 'options', short: 'List the global flags' },
    )
  return visible.sort((a, b) => (a.name < b.name ? -1 : 1))
}

/** Finds the command on the command line, and returns it with the remaining arguments. */
export function commandOf(root: Command, words: readonly string[]): { command: Command; path: string; rest: string[] } {
  let command = root
  const path: string[] = []
  const rest = [...words]
  for (let index = 0; index < rest.length;) {
    const word = rest[index]!
    if (word === '--') break
    if (word.startsWith('-')) {
      index += afterFlag(globalFlags, [word]) && !word.includes('=') ? 2 : 1
      continue
    }
    const next = command.subcommands?.find(({ name, aliases }) => name === word || aliases?.includes(word))
    if (!next) break
    command = next
    path.push(next.name)
    rest.splice(index, 1)
  }
  return { command, path: path.join(' '), rest }
}
