import { choicesCommand } from '../../../api/machinery/flags/candidate.ts'
import { noChoices } from '../../common/completion/choices.ts'
import {
  afterFlag,
  directives,
  flagNames,
  printCompletion,
  spellings,
  valueFlag,
  type Completion,
} from '../../common/completion/protocol.ts'
import { CliError } from '../../common/cli-error.ts'
import type { Command, CommandContext } from '../command.ts'
import { globalFlags } from '../../common/global-flags.ts'
import { clientRelease } from '../../common/connection/factory.ts'
import { flagsIn } from '../release-flags.ts'
import { completeArgument, completeFlag } from './candidates.ts'
import { commandOf, contextAt, subcommandsOf, withGlobalFlags } from './command-line.ts'

/**
 * `kubectl __complete WORDS… PART`, which shells call. It prints the completions of PART and a directive, following
 * cobra's protocol.
 */
export function completeCommand(name: string, root: () => Command, described: boolean): Command {
  return {
    name,
    use: `${name} [command-line]`,
    short: 'List completions for a partial command',
    hidden: true,
    verbatim: true,
    async run(context) {
      const { args, streams } = context
      if (args.length === 0) throw new CliError('requires at least 1 arg(s), only received 0')
      printCompletion(streams, await choices(root(), context, args.slice(0, -1), args.at(-1)!), described)
    },
  }
}

/** Takes the same arguments, and prints what the list of a lab's terminal offers. A failure gives no choices. */
export function rankedCommand(root: () => Command): Command {
  return {
    ...completeCommand(choicesCommand, root, true),
    async run(context) {
      const { args, streams } = context
      const { choicesAt } = await import('./ranked/choices.ts')
      const found = await choicesAt(root(), context, args.slice(0, -1), args.at(-1) ?? '').catch(() => noChoices)
      streams.out(JSON.stringify(found))
    },
  }
}

async function choices(
  root: Command,
  context: CommandContext,
  words: readonly string[],
  word: string,
): Promise<Completion> {
  const { streams } = context
  const { command, path, rest } = commandOf(root, words)
  const isOperand = (one: string, at: number): boolean =>
    !one.startsWith('-') && !afterFlag(globalFlags, rest.slice(0, at))
  if (command === root && rest.some(isOperand)) {
    streams.err(
      `[Debug] Cleared global flags for plugin completion\n[Debug] [Error] unable to find a command for arguments: [${words.join(' ')}]\n`,
    )
    return { candidates: [], directive: directives.default }
  }
  const own = flagsIn(command.flags ?? [], clientRelease(context.factory.connector))
  const dashed = rest.includes('--')
  const valued = dashed ? undefined : valueFlag(withGlobalFlags(own), rest, word)
  const given = valued?.separate ? rest.slice(0, -1) : rest
  let inner: CommandContext
  try {
    inner = contextAt(context, path, own, given)
  } catch (error) {
    streams.err(
      `[Debug] [Error] Error while parsing flags from args [${given.join(' ')}]: ${(error as Error).message}\n`,
    )
    return { candidates: [], directive: directives.default }
  }
  if (valued) return completeFlag(path, valued.flag, inner, valued.part)
  const required = own
    .filter((flag) => flag.required && !inner.flags.changed(flag.name))
    .flatMap((flag) => spellings(flag, word))
  // cobra offers other flags only once the required ones are given, or do not fit.
  if (word.startsWith('-') && !dashed)
    return {
      candidates: required.length > 0 ? required : flagNames(command.name, globalFlags, own, inner.flags, word),
      directive: directives.noFiles,
    }
  const visible =
    inner.args.length > 0 || own.some(({ name }) => inner.flags.changed(name)) ? [] : subcommandsOf(root, command)
  if (visible.length > 0)
    return {
      candidates: visible.filter(({ name }) => name.startsWith(word)).map(({ name, short }) => `${name}\t${short}`),
      directive: directives.noFiles,
    }
  const found = await completeArgument(path, inner, word)
  return { candidates: [...required, ...found.candidates], directive: found.directive }
}
