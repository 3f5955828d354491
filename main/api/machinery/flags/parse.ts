/** Parses command lines like Go's spf13/pflag. */
import { numberError, parseBool, parseIntegerLiteral } from '../go-strconv.ts'
import { quote } from '../go-text.ts'
import { durationError } from '../time.ts'
import { readCsvRecord } from './csv.ts'
import type { FlagDeclaration } from './flag.ts'
import { FlagValues } from './values.ts'

/** An invalid command line, with pflag's message. */
export class FlagError extends Error {
  /** The flag, as `--name` or `-n`, if the problem is that it is not declared. */
  readonly unknownFlag: string | undefined

  constructor(message: string, unknownFlag?: string) {
    super(message)
    this.unknownFlag = unknownFlag
  }
}

export interface ParseOptions {
  /** If false, the first argument ends the flags. */
  readonly interspersed?: boolean
  /** Reads `_` in a long name as `-`, as Kubernetes' programs do. */
  readonly underscores?: boolean
  /** Skips an undeclared flag, and the word after it unless that starts with a dash. */
  readonly allowUnknown?: boolean
}

export interface ParsedFlags {
  readonly values: FlagValues
  readonly args: readonly string[]
  /** The number of arguments before `--`, or -1 if there is no `--`. */
  readonly argsBeforeDash: number
  /** The flags that `allowUnknown` skipped, as `--name` or `-n`. */
  readonly unknown: readonly string[]
}

/** Parses `words`, which exclude the program's name. Of two flags with one name, the later counts. Throws FlagError. */
export function parseFlags(
  flags: readonly FlagDeclaration[],
  words: readonly string[],
  { interspersed = true, underscores = false, allowUnknown = false }: ParseOptions = {},
): ParsedFlags {
  const byName = new Map<string, FlagDeclaration>()
  const byLetter = new Map<string, FlagDeclaration>()
  for (const flag of flags) {
    for (const name of [flag.name, ...(flag.aliases ?? [])]) byName.set(name, flag)
    if (flag.short) byLetter.set(flag.short, flag)
  }
  const values = new FlagValues(flags)
  const args: string[] = []
  const unknown: string[] = []
  let at = 0

  const set = (flag: FlagDeclaration, text: string): void => values.set(flag, checkedValue(flag, text))
  const nextWord = (shown: string): string => words[at++] ?? fail(`flag needs an argument: ${shown}`)
  const skipUnknown = (spelled: string, hasValue: boolean, message: string): void => {
    if (!allowUnknown) throw new FlagError(message, spelled)
    unknown.push(spelled)
    if (!hasValue && words[at]?.startsWith('-') === false) at++
  }
  const readLong = (word: string): void => {
    const [, name, attached] = /^--([^-=][^=]*)(?:=(.*))?$/s.exec(word) ?? []
    if (name === undefined) fail(`bad flag syntax: ${word}`)
    const flag = byName.get(underscores ? name.replaceAll('_', '-') : name)
    if (flag) set(flag, attached ?? bareValue(flag) ?? nextWord(`--${name}`))
    else skipUnknown(`--${name}`, attached !== undefined, `unknown flag: --${name}`)
  }
  /** Reads the first flag of a cluster such as `it`, and returns the letters that remain. */
  const readShort = (letters: string): string => {
    const letter = letters[0]!
    const tail = letters.slice(1)
    // In pflag, the value of `-n=` is "=".
    const attached = tail.length > 1 && tail.startsWith('=') ? tail.slice(1) : undefined
    const shown = `'${letter}' in -${letters}`
    const flag = byLetter.get(letter)
    if (flag) set(flag, attached ?? bareValue(flag) ?? (tail || nextWord(shown)))
    else skipUnknown(`-${letter}`, attached !== undefined, `unknown shorthand flag: ${shown}`)
    return attached === undefined && (!flag || bareValue(flag) !== undefined) ? tail : ''
  }

  let argsBeforeDash = -1
  while (at < words.length) {
    const word = words[at++]!
    if (word === '--') {
      argsBeforeDash = args.length
      break
    }
    if (word.startsWith('--')) readLong(word)
    else if (word.startsWith('-') && word !== '-') for (let rest = word.slice(1); rest !== '';) rest = readShort(rest)
    else {
      args.push(word)
      if (!interspersed) break
    }
  }
  return { values, args: args.concat(words.slice(at)), argsBeforeDash, unknown }
}

function fail(message: string): never {
  throw new FlagError(message)
}

function bareValue(flag: FlagDeclaration): string | undefined {
  return flag.bare ?? (flag.type === 'bool' ? 'true' : undefined)
}

/** Validates a value. Booleans are returned as `true` or `false`, and integers in decimal. */
function checkedValue(flag: FlagDeclaration, text: string): string {
  const problem = typeProblem(flag, text) ?? flag.check?.(text)
  if (problem !== undefined)
    fail(`invalid argument ${quote(text)} for "${flag.short ? `-${flag.short}, ` : ''}--${flag.name}" flag: ${problem}`)
  if (flag.type === 'bool') return String(parseBool(text))
  return flag.type === 'int' ? String(parseIntegerLiteral(text)) : text
}

function typeProblem({ type }: FlagDeclaration, text: string): string | undefined {
  if (type === 'bool') return parseBool(text) === undefined ? numberError('ParseBool', text) : undefined
  if (type === 'duration') return durationError(text)
  if (type === 'int') {
    const value = parseIntegerLiteral(text)
    if (value === undefined) return numberError('ParseInt', text)
    return BigInt.asIntN(64, value) === value ? undefined : numberError('ParseInt', text, 'value out of range')
  }
  if (type === 'float') {
    // Go also reads hexadecimal floats, infinities and NaN, which no simulated setting can use.
    if (!/^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i.test(text)) return numberError('ParseFloat', text)
    return Number.isFinite(Number(text)) ? undefined : numberError('ParseFloat', text, 'value out of range')
  }
  const record = type === 'list' ? readCsvRecord(text) : undefined
  return typeof record === 'string' ? record : undefined
}
