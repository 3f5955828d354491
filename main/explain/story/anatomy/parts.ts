import type { CommandPart } from '../../../../preload/contract/anatomy.ts'
import { maskedArguments } from '../../../../preload/contract/secret-values.ts'
import { FlagError, parseFlags } from '../../../api/machinery/flags/parse.ts'
import {
  read,
  subcommandOf,
  takesValue,
  type CommandNode,
  type DeclaredFlag,
  type FlagUse,
  type Reading,
} from '../../../api/machinery/flags/reading.ts'
import { argumentParts, namespaceProblem, type Outcome } from './arguments.ts'
import type { TextMask } from '../../../api/machinery/masking/text-mask.ts'
import { valueHelp } from '../../hints/kubectl/value-help.ts'
import { maskedData } from '../../objects/secret-mask.ts'

/** A part, and the index of its first word. */
type Placed = readonly [index: number, part: CommandPart]

const firstLine = (text = ''): string => text.split('\n')[0]?.replace(/\.$/, '') ?? ''

/** Labels every word of a command line from the tool's declarations, in the order of the line. */
export function partsOf(whole: Reading, outcome: Outcome, mask: TextMask): CommandPart[] {
  const { argv } = whole
  const reading = ownWords(whole)
  const { command, args, flags, end } = reading
  const [unknown] = command.takesArguments ? [] : args
  const known = unknown ? flags.filter(({ flag, index }) => flag && index < unknown.index) : flags
  const placed: Placed[] = [
    ...commandParts(reading),
    ...known.map((use): Placed => [use.index, flagPart(use, reading, outcome)]),
  ]
  if (unknown) placed.push([unknown.index, unknownCommand(unknown.text, reading, outcome)])
  else {
    placed.push(...argumentParts(reading, outcome).map((part, at): Placed => [args[at]?.index ?? 0, part]))
    const help = command.use?.includes('COMMAND') ? 'Goes to the container' : 'Is not read as flags'
    const label = argv[end] === '--' ? 'after --' : 'COMMAND'
    if (end < argv.length) placed.push([end, { words: argv.slice(end), role: 'argument', label, help }])
  }
  const parts = withUnread(placed, argv, mask)
  return unknown || !outcome.failed ? parts : [...parts, ...missingFlags(reading)]
}

/** `crictl exec` needs no `--`: the container's command begins after its ID. */
function ownWords(reading: Reading): Reading {
  const [id] = reading.args
  return reading.name === 'crictl exec' && id ? read(reading.root, reading.argv.slice(0, id.index + 1)) : reading
}

/** Sorts the parts, gives the words between them one of their own, and masks secret values. */
function withUnread(placed: readonly Placed[], argv: readonly string[], mask: TextMask): CommandPart[] {
  const byIndex = new Map(placed)
  const masked = maskedArguments(argv).map(mask)
  const parts: CommandPart[] = []
  for (let index = 0; index < argv.length;) {
    const next = Math.min(argv.length, ...[...byIndex.keys()].filter((start) => start > index))
    const part = byIndex.get(index) ?? { words: argv.slice(index, next), role: 'unread', label: '', help: 'Not read' }
    const maskedWords = masked.slice(index, index + part.words.length)
    const shown = maskedData(part, mask, ['words'])
    parts.push(maskedWords.some((word, at) => word !== part.words[at]) ? { ...shown, maskedWords } : shown)
    index += part.words.length
  }
  return parts
}

function commandParts({ root, path, argv }: Reading): Placed[] {
  const parts: Placed[] = [[0, { words: argv.slice(0, 1), role: 'program', label: '', help: firstLine(root.summary) }]]
  let parent: CommandNode | undefined = root
  for (const { index, text } of path) {
    parent = parent && subcommandOf(parent, text)
    const label = parent?.name === text ? '' : (parent?.name ?? '')
    parts.push([index, { words: [text], role: 'command', label, help: firstLine(parent?.summary) }])
  }
  return parts
}

function unknownCommand(word: string, { name }: Reading, { failed }: Outcome): CommandPart {
  const text = `not a built-in command of ${name}`
  return { words: [word], role: 'unread', label: '', ...(failed ? { help: '', problem: text } : { help: text }) }
}

function flagPart(use: FlagUse, reading: Reading, outcome: Outcome): CommandPart {
  const words = reading.argv.slice(use.index, use.index + use.length)
  const flags = [...lettersBefore(use, reading.declared), ...(use.flag ? [use.flag] : [])]
  const helpOf = (flag: DeclaredFlag): string => {
    const chosen = flag === use.flag && use.value !== undefined ? valueHelp(flag, use.value) : undefined
    const help = chosen ?? flag.help ?? (flag.name === 'help' ? 'Print the help' : '')
    return help + (flag.deprecated ? ' (deprecated)' : '')
  }
  return {
    words,
    role: 'flag',
    label: flags.map(({ name }) => `--${name}`).join(' '),
    help: flags.map(helpOf).filter(Boolean).join('; '),
    problem: outcome.failed ? flagProblem(use, reading, outcome) : undefined,
  }
}

/** The flags of a cluster such as `-it` that precede its last. */
function lettersBefore({ text, flag }: FlagUse, declared: readonly DeclaredFlag[]): DeclaredFlag[] {
  if (text.startsWith('--') || !flag?.short) return []
  const letters = Array.from(text.slice(1, text.indexOf(flag.short)))
  return letters.flatMap((letter) => declared.find(({ short }) => short === letter) ?? [])
}

function flagProblem({ flag, value }: FlagUse, { name }: Reading, outcome: Outcome): string | undefined {
  if (!flag) return `not a flag of ${name}`
  if (value === undefined) return takesValue(flag) ? 'needs a value' : undefined
  try {
    parseFlags([flag], [`--${flag.name}=${value}`])
  } catch (error) {
    if (!(error instanceof FlagError)) throw error
    return flag.check?.(value) ?? `needs a value of type ${flag.type}`
  }
  return flag.name === 'namespace' ? namespaceProblem(value, outcome) : undefined
}

function missingFlags({ declared, flags }: Reading): CommandPart[] {
  return declared
    .filter((each) => each.required && !flags.some(({ flag }) => flag === each))
    .map(({ name, help = '' }) => ({
      words: [],
      role: 'flag',
      label: `--${name}`,
      help,
      problem: 'required, but missing',
    }))
}
