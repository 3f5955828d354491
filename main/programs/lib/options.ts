import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { hint, showHelp } from './distribution.ts'
import { scanArguments, type ScanSettings } from './option-scan.ts'
import type { OptionTable } from './option-table.ts'
import { printError } from './text-input.ts'

export interface ParsedOptions {
  readonly flags: ReadonlySet<string>
  readonly values: ReadonlyMap<string, string>
  /** Every value of options that may come more than once, in order. */
  readonly all: ReadonlyMap<string, readonly string[]>
  /** Option letters and their values, in command-line order. */
  readonly given: readonly (readonly [string, string])[]
  readonly operands: readonly string[]
}

/**
 * Parses the arguments by a table of the real tool's options. Each option is stored under its first name, without
 * dashes. Exits the program on a usage error, and for an option that is not simulated.
 */
export function readOptions(
  context: ProcessContext,
  table: OptionTable,
  settings?: ScanSettings,
): Promise<ParsedOptions>
/** For a program that has no table: see `readLetters`. */
export function readOptions(
  context: ProcessContext,
  letters: string,
  long?: Readonly<Record<string, string>>,
  stop?: boolean,
  words?: readonly string[],
): Promise<ParsedOptions | undefined>
export async function readOptions(
  context: ProcessContext,
  table: OptionTable | string,
  settings: ScanSettings | Readonly<Record<string, string>> = {},
  stop?: boolean,
  words?: readonly string[],
): Promise<ParsedOptions | undefined> {
  if (typeof table === 'string') return readLetters(context, table, settings as Record<string, string>, stop, words)
  const flags = new Set<string>()
  const values = new Map<string, string>()
  const all = new Map<string, string[]>()
  const given: [string, string][] = []
  const operands: string[] = []
  for (const argument of await scanArguments(context, table, settings as ScanSettings)) {
    if (typeof argument === 'string') {
      operands.push(argument)
      continue
    }
    const { key } = argument.option
    // Keeps the flags in the order of their last use, for options that override each other.
    flags.delete(key)
    flags.add(key)
    for (const value of argument.values) {
      values.set(key, value)
      given.push([key, value])
      if (!all.get(key)?.push(value)) all.set(key, [value])
    }
  }
  return { flags, values, all, given, operands }
}

/**
 * Parses options as getopt_long does. `letters` is a getopt string such as "ab:c"; `d?` takes a value only after `=`,
 * and `I%` only if it is attached. `long` maps names to letters. With `stop`, the first operand ends the options
 * (xargs, env). On an error, prints it and returns undefined.
 */
async function readLetters(
  context: ProcessContext,
  letters: string,
  long: Readonly<Record<string, string>>,
  stop = false,
  words: readonly string[] = context.argv.slice(1),
): Promise<ParsedOptions | undefined> {
  const flags = new Set<string>()
  const values = new Map<string, string>()
  const all = new Map<string, string[]>()
  const given: [string, string][] = []
  const operands: string[] = []
  const give = (letter: string, value: string): void => {
    flags.add(letter)
    values.set(letter, value)
    given.push([letter, value])
    const list = all.get(letter)
    if (list) list.push(value)
    else all.set(letter, [value])
  }
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!
    if (word === '--') {
      operands.push(...words.slice(at + 1))
      break
    }
    if (word.startsWith('--')) {
      const equals = word.indexOf('=')
      const name = equals < 0 ? word.slice(2) : word.slice(2, equals)

      if (name === 'help' && long.help === undefined) return showHelp(context, optionList(letters, long))
      const letter = long[name] ?? long[Object.keys(long).find((each) => each.startsWith(name)) ?? '']
      if (letter === undefined) {
        return reject(context, `unrecognized option '${word}'`)
      }
      if (letters[letters.indexOf(letter) + 1] === ':') {
        const value = equals < 0 ? words[++at] : word.slice(equals + 1)
        if (value === undefined) {
          return reject(context, `option '--${name}' requires an argument`)
        }
        give(letter, value)
      } else if (equals >= 0 && '?%'.includes(letters[letters.indexOf(letter) + 1] ?? ' '))
        give(letter, word.slice(equals + 1))
      else flags.add(letter)
      continue
    }
    if (!/^-./.test(word)) {
      operands.push(word)
      if (stop) {
        operands.push(...words.slice(at + 1))
        break
      }
      continue
    }
    for (let index = 1; index < word.length; index++) {
      const letter = word[index]!
      const known = ':?%'.includes(letter) ? -1 : letters.indexOf(letter)
      if (known < 0) {
        return reject(
          context,
          context.files.exists('/etc/alpine-release')
            ? `unrecognized option: ${letter}`
            : `invalid option -- '${letter}'`,
        )
      }
      if (letters[known + 1] === '%') {
        if (index + 1 < word.length) give(letter, word.slice(index + 1))
        else flags.add(letter)
        break
      }
      if (letters[known + 1] !== ':') {
        flags.add(letter)
        continue
      }
      const value = index + 1 < word.length ? word.slice(index + 1) : words[++at]
      if (value === undefined) {
        return reject(
          context,
          context.files.exists('/etc/alpine-release')
            ? `option requires an argument: ${letter}`
            : `option requires an argument -- '${letter}'`,
        )
      }
      give(letter, value)
      break
    }
  }
  return { flags, values, all, given, operands }
}

/**
 * Lists the options for `--help`, one per line. Digits and symbols in `letters` are placeholders for long-only options.
 */
function optionList(letters: string, long: Readonly<Record<string, string>>): string {
  const lines = [...letters.matchAll(/([^:?%])([:?%]?)/g)].flatMap(([, letter = '', takes]) => {
    const longNames = Object.keys(long).filter((name) => long[name] === letter)
    const isShort = /[a-z]/i.test(letter) || (longNames.length === 0 && /\d/.test(letter))
    const names = [...(isShort ? [`-${letter}`] : []), ...longNames.map((name) => `--${name}`)]
    return names.length > 0 ? `  ${names.join(', ')}${takes === ':' ? ' VALUE' : takes ? '[=VALUE]' : ''}\n` : []
  })
  return lines.length > 0 ? `\nOptions:\n${lines.join('')}` : ''
}

async function reject(context: ProcessContext, text: string): Promise<undefined> {
  await printError(context, text)
  await context.stderr.write(hint(context))
  return undefined
}

/** Parses a size with an optional binary suffix, such as `10`, `4K` or `1M`. Returns NaN if it is invalid. */
export function sizeOf(text: string): number {
  const match = /^(\d+(?:\.\d+)?)([bcwkKmMgGtT]?)(?:i?[bB])?$/.exec(text)
  if (!match) return NaN
  const factor =
    { '': 1, b: 512, c: 1, w: 2, k: 1024, m: 1024 ** 2, g: 1024 ** 3, t: 1024 ** 4 }[match[2]!.toLowerCase()] ?? 1
  return Math.round(Number(match[1]) * factor)
}

/** Formats a size as `ls -h` and `df -h` do: `1.5K`, `23M`. */
export function humanSize(bytes: number, base = 1024): string {
  const units = ['', 'K', 'M', 'G', 'T']
  let value = bytes
  let unit = 0
  while (value >= base && unit < units.length - 1) {
    value /= base
    unit++
  }
  return unit === 0 ? String(Math.round(value)) : `${value < 10 ? value.toFixed(1) : Math.round(value)}${units[unit]}`
}
