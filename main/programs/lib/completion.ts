/** Tab completion from a tool's declared commands and flags. The shell asks for it with cobra's `__complete`. */
import { choicesCommand } from '../../api/machinery/flags/candidate.ts'
import {
  read,
  takesValue,
  type CommandNode,
  type DeclaredFlag,
  type Reading,
} from '../../api/machinery/flags/reading.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

export interface Completer {
  readonly tree: CommandNode
  /** The values of a flag, by its name. Those of other flags are completed as files. */
  readonly flagValues?: Readonly<Record<string, readonly string[]>>
  /** A command's arguments. If this is absent, they are completed as files. */
  readonly operands?: (reading: Reading) => readonly string[]
  /** The root's flags work only in front of a command. */
  readonly hasLeadingFlags?: boolean
}

export const asksForCompletion = ({ argv }: ProcessContext): boolean =>
  ['__complete', '__completeNoDesc', choicesCommand].includes(argv[1] ?? '')

/** Prints the candidates for the last word, and then cobra's directive: 0 allows files, and 4 does not. */
export async function printCompletion(context: ProcessContext, completer: Completer): Promise<number> {
  const found = candidatesOf(completer, context.argv.slice(2))
  await context.stdout.write([...(found ?? []), `:${found ? 4 : 0}\n`].join('\n'))
  return 0
}

/** Undefined where a file is expected. */
export function candidatesOf(completer: Completer, words: readonly string[]): string[] | undefined {
  const { tree, flagValues = {}, operands } = completer
  const word = words.at(-1) ?? ''
  const begun = (names: readonly string[] | undefined, part = word): string[] | undefined =>
    names && [...new Set(names)].filter((name) => name.startsWith(part)).sort()
  const before = read(tree, [tree.name, ...words.slice(0, -1)])
  if (before.end < before.argv.length) return undefined
  const use = read(tree, [tree.name, ...words]).flags.at(-1)
  const isValue = use && use.index + use.length === words.length + 1 && (use.length === 2 || /^--.*=/s.test(word))
  if (isValue) return use.flag && takesValue(use.flag) ? begun(flagValues[use.flag.name], use.value) : []
  if (word.startsWith('-')) return begun(openFlags(completer, before).flatMap(spellings))
  const { command, args } = before
  if (command.subcommands.length > 0 && args.length === 0) return begun(command.subcommands.map(({ name }) => name))
  return begun(operands?.(before)?.filter((name) => !args.some(({ text }) => text === name)))
}

/** The flags that can still be given. */
function openFlags({ hasLeadingFlags }: Completer, { declared, flags, root, path }: Reading): DeclaredFlag[] {
  return declared.filter(
    (flag) =>
      !(hasLeadingFlags && path.length > 0 && root.flags.includes(flag)) &&
      (flag.type === 'list' || flag.type === 'array' || !flags.some((use) => use.flag?.name === flag.name)),
  )
}

const spellings = ({ name, short }: DeclaredFlag): string[] => [
  ...(name ? [`--${name}`] : []),
  ...(short ? [`-${short}`] : []),
]
