import { FlagError, parseFlags } from '../../../api/machinery/flags/parse.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'
import { code, didYouMean, listOf, only, plain, syntax, type Advice } from '../base/advice.ts'
import type { SyntaxRepairs } from './diagnosis.ts'
import {
  spelling,
  takesValue,
  type CommandNode,
  type DeclaredFlag,
  type FlagUse,
  type Reading,
} from '../../../api/machinery/flags/reading.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'

const valueNouns: Partial<Record<DeclaredFlag['type'], string>> = {
  bool: '`true` or `false`',
  int: 'a whole number',
  float: 'a number',
  duration: 'a duration with its unit, such as `30s`',
}

/** Shortens a flag's help to a phrase in brackets. */
export function helpOf({ help }: DeclaredFlag): string {
  const clause = help?.replace(/ \(required\)|[;.] .*|\.$/s, '')
  return clause ? ` (${plain(clause.replace(/^[A-Z](?![A-Z])/, (letter) => letter.toLowerCase()))})` : ''
}

/** Explains a flag without a value, which has taken the next word as its value. */
export const swallowedText = (typed: string, flag: DeclaredFlag, word: string): Prose =>
  prose`${code(typed)} needs a value${helpOf(flag)}, so it took the next word, ${code(word)}. Write the value directly after ${code(typed)}`

const nameIn = (word: string): string => word.replace(/^-+|=.*/gs, '')

function commandsWith(command: CommandNode, name: string, path: string): string[] {
  return command.subcommands
    .filter(({ hidden }) => !hidden)
    .flatMap((next) => [
      ...(next.flags.some((flag) => (name.length > 1 ? flag.name : flag.short) === name)
        ? [`${path} ${next.name}`]
        : []),
      ...commandsWith(next, name, `${path} ${next.name}`),
    ])
}

/** Finds dashes that a web page or a word processor has changed. */
function typographicDash({ argv, args }: Reading): SyntaxRepairs | undefined {
  const word = args.find(({ text }) => /^-?[\u2010-\u2015\u2212]/.test(text))
  if (!word) return undefined
  const rest = word.text.replace(/^[-\u2010-\u2015\u2212]+/, '')
  const fixed = (/^(?:\w|it|ti)(?:=|$)/.test(rest) ? '-' : '--') + rest
  const certain = syntax(
    prose`${code(word.text)} starts with a typographic dash. Type ${code(fixed)} with the hyphen key`,
    argv.with(word.index, fixed),
  )
  return { repairs: [[certain]], certain }
}

/** Finds a command of several lines that was pasted as one, so that its backslashes now escape spaces. */
function escapedSpace({ argv, args }: Reading): SyntaxRepairs | undefined {
  const indexes = args.filter(({ text }) => /^ (?:-|$)/.test(text)).map(({ index }) => index)
  if (indexes.length === 0) return undefined
  const certain = syntax(
    'A backslash continues a command only at the end of a line. Here it makes the space part of the next word, so remove it',
    argv.flatMap((word, index) => (indexes.includes(index) ? word.trimStart() || [] : word)),
  )
  return { repairs: [[certain]], certain }
}

/** Finds a long flag with one dash. `-namespace` is read as `-n amespace`. */
function singleDash({ argv, flags, declared }: Reading): SyntaxRepairs | undefined {
  const use = flags.find(({ text }) => /^-\w[\w-]{2}/.test(text) && declared.some(({ name }) => name === nameIn(text)))
  if (!use) return undefined
  const certain = syntax(
    prose`A flag's long name needs two dashes. Write ${code(`--${nameIn(use.text)}`)}`,
    argv.with(use.index, `-${use.text}`),
  )
  return { repairs: [[certain]], certain }
}

function unknownFlag(reading: Reading, use: FlagUse): SyntaxRepairs {
  const { argv, declared, root, name: command } = reading
  const name = nameIn(use.text)
  const typed = use.text.replace(/=.*/s, '')
  const problem = prose`${code(command)} has no flag ${code(typed)}`
  const rename = (to: string): Advice =>
    syntax(prose`${problem}. ${didYouMean(to)}`, argv.with(use.index, to + use.text.slice(typed.length)))
  const names = declared.map((flag) => flag.name)
  const letters = [...name].every((letter) => declared.some(({ short }) => short === letter))
  const dashes = [
    ...(typed.startsWith('--') && name.length <= 2 && letters ? [rename(`-${name}`)] : []),
    ...(typed.startsWith('---') && names.includes(name) ? [rename(`--${name}`)] : []),
    ...declared
      .filter(({ short }) => name.length === 1 && short !== name && short?.toLowerCase() === name.toLowerCase())
      .map((flag) => rename(spelling(flag))),
  ]
  const typos = name.length > 1 ? nearestNames(name, names).map((each) => rename(`--${each}`)) : []
  const unspaced = declared
    .filter((flag) => takesValue(flag) && name.length > flag.name.length && use.text.startsWith(`--${flag.name}`))
    .map(({ name: each }) =>
      syntax(
        prose`${problem}. Put ${code('=')} between ${code(`--${each}`)} and its value`,
        argv.with(use.index, `--${each}=${use.text.slice(each.length + 2).replace(/^[-:]/, '')}`),
      ),
    )
  const partial = names
    .filter(
      (each) =>
        name.length > 2 &&
        (each.startsWith(name) || each.endsWith(`-${name}`) || each.replaceAll('-', '') === name.toLowerCase()),
    )
    .map((each) => rename(`--${each}`))
  const positional = reading.command.use?.split(/[^A-Z]+/).includes(name.toUpperCase())
    ? [
        syntax(
          prose`${problem}. Give the ${plain(name)} as an argument, without a flag`,
          argv.toSpliced(use.index, 1, ...use.text.split(/=(.*)/s).slice(1, 2)),
        ),
      ]
    : []
  const firstWords = names.filter((each) => each.startsWith(`${name}-`)).map((each) => rename(`--${each}`))
  const owners = commandsWith(root, name, root.name)
  const remedy =
    owners.length > 0 && owners.length <= 3
      ? prose`That flag belongs to ${listOf(owners)}`
      : prose`Run ${code(`${command} --help`)} to list its flags`
  return {
    repairs: [dashes, name.length > 1 ? positional : [], typos, firstWords, partial, unspaced],
    certain: only(dashes) ?? (name.length > 3 ? only(typos) : undefined),
    otherwise: syntax(prose`${problem}. ${remedy}`),
  }
}

function isAccepted(flag: DeclaredFlag, value: string): boolean {
  try {
    parseFlags([flag], [`--${flag.name}=${value}`])
    return true
  } catch (error) {
    if (error instanceof FlagError) return false
    throw error
  }
}

function wrongValue({ argv }: Reading, { flag, text, value, index, length }: FlagUse): SyntaxRepairs | undefined {
  if (!flag) return undefined
  const typed = length === 2 ? text : text.replace(/=.*/s, '')
  const advise = (sentence: Prose, ...repairs: Advice[]): SyntaxRepairs => ({
    repairs: [repairs],
    otherwise: syntax(sentence),
  })
  if (value === undefined)
    return takesValue(flag)
      ? advise(prose`${code(typed)} needs a value${helpOf(flag)}. Write the value after the flag`)
      : undefined
  if (length === 2 && /^-(?:-|[a-z]|$)/i.test(value) && (value !== '-' || flag.name !== 'filename'))
    return advise(swallowedText(typed, flag, value))
  const noun = valueNouns[flag.type]
  if (!noun || isAccepted(flag, value)) return undefined
  const sentence = prose`${code(typed)} does not accept ${code(value)}. Use ${noun}`
  const last = index + length - 1
  const withUnit = flag.type === 'duration' && /^\d+$/.test(value)
  return withUnit ? advise(sentence, syntax(sentence, argv.with(last, `${argv[last]}s`))) : advise(sentence)
}

/** Finds an optional value that follows a space. `--dry-run client` leaves `client` as an argument. */
function detachedValue({ argv, flags, args }: Reading): SyntaxRepairs | undefined {
  for (const { flag, index, text, value } of flags) {
    const next = args.find((word) => word.index === index + 1)?.text
    if (!flag || takesValue(flag) || value !== undefined || next === undefined) continue
    const isItsValue = flag.type === 'bool' ? /^(?:true|false)$/.test(next) : flag.help?.split(/\W+/).includes(next)
    if (!isItsValue) continue
    const certain = syntax(
      prose`${code(text)} does not take a value after a space. Write ${code(`${text}=${next}`)}`,
      argv.toSpliced(index, 2, `${text}=${next}`),
    )
    return { repairs: [[certain]], certain }
  }
  return undefined
}

/** Finds a mistake in the line's dashes, which can hide the command. */
export function wrongDashes(reading: Reading): SyntaxRepairs | undefined {
  return typographicDash(reading) ?? escapedSpace(reading) ?? singleDash(reading)
}

/** Finds the first flag that is not declared, or whose value is missing or of the wrong type. */
export function wrongFlag(reading: Reading): SyntaxRepairs | undefined {
  for (const use of reading.flags) {
    const found = use.flag ? wrongValue(reading, use) : unknownFlag(reading, use)
    if (found) return found
  }
  return detachedValue(reading)
}
