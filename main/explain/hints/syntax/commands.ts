import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { code, didYouMean, listOf, only, syntax, type Advice } from '../base/advice.ts'
import { swallowedText, wrongFlag } from './flags.ts'
import { withoutRepairs, type SyntaxRepairs } from './diagnosis.ts'
import { subcommandOf, type CommandNode, type Reading } from '../../../api/machinery/flags/reading.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'

const shown = (command: CommandNode): CommandNode[] => command.subcommands.filter(({ hidden }) => !hidden)

/** Lists the words that lead from a command to each of its descendants of this name. */
export function pathsToCommand(command: CommandNode, word: string): string[][] {
  return shown(command).flatMap((next) => [
    ...(next.name === word || next.aliases?.includes(word) ? [[word]] : []),
    ...pathsToCommand(next, word).map((path) => [next.name, ...path]),
  ])
}

/** Finds a flag that has taken the command as its value, as in `kubectl -n get pods`. */
function swallowedCommand({ flags, command, args }: Reading): SyntaxRepairs | undefined {
  const use = flags.find(({ length, value = '' }) => length === 2 && subcommandOf(command, value))
  if (!use?.flag || use.index > (args[0]?.index ?? Infinity)) return undefined
  return withoutRepairs(syntax(swallowedText(use.text, use.flag, use.value ?? '')))
}

/** Explains a line that stops at a group of commands, or goes on with a word that is not one of them. */
export function unknownCommand(reading: Reading): SyntaxRepairs | undefined {
  const { argv, root, command, args, name } = reading
  const [word, next] = args
  const names = shown(command).map((each) => each.name)
  if (names.length === 0) return undefined
  const swallowed = swallowedCommand(reading)
  if (swallowed) return swallowed
  const early = reading.flags.find(({ flag, index }) => !flag && word?.index === index + 1)
  if (early && next && subcommandOf(command, next.text)) return wrongFlag(reading)
  if (early && command === root && !next)
    return withoutRepairs(syntax(prose`${code(name)} needs a command. Put one before ${code(early.text)}`))
  if (!word) {
    const hasOwnFlag = reading.flags.some(({ flag }) => flag && command.flags.includes(flag))
    if (command.takesArguments && hasOwnFlag) return undefined
    return {
      repairs: [],
      otherwise: syntax(prose`${code(name)} needs a command after it. Choose ${listOf(names, 'or', 6)}`),
    }
  }
  const problem = prose`${code(name)} has no command ${code(word.text)}`
  const replace = (text: Prose, ...words: string[]): Advice => syntax(text, argv.toSpliced(word.index, 1, ...words))
  const near = nearestNames(
    word.text,
    shown(command).flatMap((each) => [each.name, ...(each.aliases ?? [])]),
  )
  const typos = near.map((each) => replace(prose`${problem}. ${didYouMean(each)}`, each))
  const meant = shown(command)
    .filter((each) => each.suggestFor?.includes(word.text) || (word.text.length > 2 && each.name.startsWith(word.text)))
    .map((each) => replace(prose`${problem}. ${didYouMean(each.name)}`, each.name))
  const deeper = pathsToCommand(command, word.text).map((path) =>
    replace(prose`${problem}. Use ${code([name, ...path].join(' '))}`, ...path),
  )
  const joined = names
    .filter((each) => word.text.length > each.length + 1 && word.text.startsWith(each))
    .map((each) => {
      const rest = word.text.slice(each.length).replace(/^-(?!-)/, '')
      return replace(prose`${problem}. Write ${code(`${each} ${rest}`)} as two words`, each, rest)
    })
  const split = next && subcommandOf(command, `${word.text}-${next.text}`)
  const hyphenated = split
    ? [
        syntax(
          prose`${problem}. Write ${code(split.name)} as one word`,
          argv.toSpliced(next.index, 1).with(word.index, split.name),
        ),
      ]
    : []
  const repeated =
    word.text === root.name ? [replace(prose`You typed ${code(root.name)} twice. Remove the second one`)] : []
  const later = args
    .slice(1)
    .filter(({ text }) => subcommandOf(command, text))
    .map(({ index, text }) =>
      syntax(
        prose`The words are in the wrong order. Put the command ${code(text)} before ${code(word.text)}`,
        argv.toSpliced(index, 1).toSpliced(word.index, 0, text),
      ),
    )
  const left = (command === root && !next ? [] : names).map((each) =>
    syntax(
      prose`${code(name)} needs a command. Put ${code(each)} before ${code(word.text)}`,
      argv.toSpliced(word.index, 0, each),
    ),
  )
  const choices =
    names.length <= 8
      ? prose`Choose ${listOf(names, 'or', 8)}`
      : prose`Run ${code(`${name} --help`)} to list its commands`
  const remedy = near.length > 1 ? didYouMean(...near) : choices
  return {
    repairs: [repeated, hyphenated, later, typos, meant, deeper, joined],
    guesses: near.length + deeper.length > 0 ? [] : left,
    certain: only(repeated) ?? (later.length === 0 && word.text.length > 3 ? only([...typos, ...deeper]) : undefined),
    otherwise: syntax(prose`${problem}. ${remedy}`),
  }
}
