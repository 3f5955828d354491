/** Reads a command line against a tool's declared commands and flags, and goes on past what it does not know. */
import type { FlagDeclaration } from './flag.ts'

export interface DeclaredFlag extends FlagDeclaration {
  readonly help?: string
}

export interface CommandNode {
  readonly name: string
  readonly aliases?: readonly string[] | undefined
  readonly suggestFor?: readonly string[] | undefined
  readonly hidden?: boolean | undefined
  /** Its line in the help. */
  readonly summary?: string | undefined
  /** The usage line, from the command's name on. */
  readonly use?: string | undefined
  /** Its own flags. The root's are the global ones. */
  readonly flags: readonly DeclaredFlag[]
  readonly subcommands: readonly CommandNode[]
  /** An unambiguous prefix of a subcommand's name selects it. */
  readonly matchesPrefixes?: boolean | undefined
  /** A word that is no subcommand is its argument. */
  readonly takesArguments: boolean
  /** The least and the most, if they are declared. */
  readonly argumentCount?: readonly [number, number] | undefined
}

export interface Word {
  readonly index: number
  readonly text: string
}

export interface FlagUse extends Word {
  /** Undefined if it is not declared. */
  readonly flag: DeclaredFlag | undefined
  readonly value: string | undefined
  /** The number of words that it takes up. */
  readonly length: 1 | 2
}

export interface Reading {
  readonly argv: readonly string[]
  readonly root: CommandNode
  readonly command: CommandNode
  /** The words that name the command. */
  readonly path: readonly Word[]
  /** Such as `kubectl create deployment`. */
  readonly name: string
  readonly declared: readonly DeclaredFlag[]
  readonly flags: readonly FlagUse[]
  /** The arguments before `--`. */
  readonly args: readonly Word[]
  /** The index of `--`, or the number of words. */
  readonly end: number
}

export const takesValue = (flag: DeclaredFlag): boolean => flag.type !== 'bool' && flag.bare === undefined

/** Cobra's prefix matching: the only name that starts with the word, or else the word itself. */
export function completedName(word: string, names: readonly string[]): string {
  const [only, other] = names.filter((name) => name.startsWith(word))
  return only === undefined || other !== undefined || word === '' ? word : only
}

export function subcommandOf({ subcommands, matchesPrefixes }: CommandNode, word: string): CommandNode | undefined {
  const names = matchesPrefixes ? subcommands.map(({ name }) => name) : []
  const full = completedName(word, names)
  return subcommands.find(({ name, aliases }) => name === full || aliases?.includes(word))
}

function flagAt(argv: readonly string[], index: number, declared: readonly DeclaredFlag[]): FlagUse {
  const text = argv[index] ?? ''
  const use = (flag: DeclaredFlag | undefined, attached: string | undefined): FlagUse =>
    flag && takesValue(flag) && attached === undefined && index + 1 < argv.length
      ? { index, text, flag, value: argv[index + 1], length: 2 }
      : { index, text, flag, value: attached, length: 1 }
  if (text.startsWith('--')) {
    const [, name = '', attached] = /^--([^=]*)(?:=(.*))?$/s.exec(text) ?? []
    const spelled = name.replaceAll('_', '-')
    return use(
      declared.find((flag) => flag.name === spelled || flag.aliases?.includes(spelled)),
      attached,
    )
  }
  for (let at = 1; ; at++) {
    const flag = declared.find(({ short }) => short === text[at])
    const rest = text.slice(at + 1)
    if (!flag || takesValue(flag) || rest === '' || rest.startsWith('='))
      return use(flag, rest.replace(/^=/, '') || undefined)
  }
}

export function read(root: CommandNode, argv: readonly string[]): Reading {
  const [path, flags, args]: [Word[], FlagUse[], Word[]] = [[], [], []]
  const names = [root.name]
  const help: DeclaredFlag = { name: 'help', short: 'h', type: 'bool' }
  const isFlag = (word: string): boolean => /^-./s.test(word)
  let command = root
  for (let index = 1; index < argv.length && argv[index] !== '--'; index++) {
    const text = argv[index] ?? ''
    if (isFlag(text)) {
      index += flagAt(argv, index, root.flags).length - 1
      continue
    }
    const next = subcommandOf(command, text)
    if (!next) break
    command = next
    names.push(next.name)
    path.push({ index, text })
  }
  const declared = [...(command === root ? [] : command.flags), ...root.flags, help]
  let index = 1
  for (; index < argv.length && argv[index] !== '--'; index++) {
    const text = argv[index] ?? ''
    if (path.some((word) => word.index === index)) continue
    if (!isFlag(text)) args.push({ index, text })
    else {
      const use = flagAt(argv, index, declared)
      flags.push(use)
      index += use.length - 1
    }
  }
  return { argv, root, command, path, name: names.join(' '), declared, flags, args, end: Math.min(index, argv.length) }
}

export const useOf = ({ flags }: Reading, name: string): FlagUse | undefined =>
  flags.findLast(({ flag }) => flag?.name === name)

/** As most users write it. */
export const spelling = ({ name, short }: DeclaredFlag): string => (short ? `-${short}` : `--${name}`)

export const flagWords = (flag: DeclaredFlag, value: string): string[] =>
  flag.short ? [`-${flag.short}`, value] : [`--${flag.name}=${value}`]

/** Adds words in front of `--`, or at the end. */
export const withWords = ({ argv, end }: Reading, ...words: string[]): string[] => argv.toSpliced(end, 0, ...words)

export const without = ({ argv }: Reading, use: FlagUse): string[] => argv.toSpliced(use.index, use.length)

/** Changes a flag's value where it stands, or adds the flag. */
export function withFlag(reading: Reading, name: string, value: string): string[] {
  const use = useOf(reading, name)
  if (use?.length === 2) return reading.argv.with(use.index + 1, value)
  if (use?.value) return reading.argv.with(use.index, use.text.slice(0, -use.value.length) + value)
  const flag = reading.declared.find((each) => each.name === name) ?? { name, type: 'string' }
  return withWords(reading, ...flagWords(flag, value))
}

/** The usage line without its optional flags. */
export function usageOf({ command, name }: Reading): string | undefined {
  if (!command.use) return undefined
  const optionalFlag = /\s*\[(?:options|flags|\(?-(?![fk] )[^[\]]*(?:\[[^[\]]*\][^[\]]*)*)\]/g
  return `${name} ${command.use.replace(/^\S+\s*/, '')}`.replace(optionalFlag, '').replace(/\s+/g, ' ').trim()
}
