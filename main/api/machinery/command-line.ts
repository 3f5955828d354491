/** The command lines of Kubernetes components. */
import type { FlagDeclaration } from './flags/flag.ts'
import { FlagError, parseFlags } from './flags/parse.ts'
import type { FlagValues } from './flags/values.ts'
import { numberError, parseBool } from './go-strconv.ts'
import { quote } from './go-text.ts'
import { parseIp } from './ip.ts'
import { parseDuration } from './time.ts'
import { existsIn, type Lifetime, type Release } from './releases.ts'
import { because } from '../../kernel/failure-cause.ts'

/** A flag's value type. */
export type FlagKind = 'bool' | 'int' | 'float' | 'duration' | 'ip' | 'pair' | 'text'

/** A component's flags by name. */
export type FlagTable = ReadonlyMap<string, FlagDeclaration>

export function componentFlag(name: string, kind: FlagKind): FlagDeclaration {
  if (name === 'v') {
    const check = (value: string): string | undefined =>
      /^\d+$/.test(value) ? undefined : numberError('ParseUint', value)
    return { name, short: 'v', type: 'string', check }
  }
  if (kind === 'ip') {
    const check = (value: string): string | undefined =>
      value === '' || parseIp(value.trim()) ? undefined : `failed to parse IP: ${quote(value)}`
    return { name, type: 'string', check }
  }
  if (kind === 'pair') {
    const check = (value: string): string | undefined =>
      value.includes('=') ? undefined : 'malformed pair, expect string=string'
    return { name, type: 'array', check }
  }
  return { name, type: kind === 'text' ? 'string' : kind, ...(name === 'help' ? { short: 'h' } : {}) }
}

/** The lifetimes of the serving flags that all control plane components share. */
export const servingFlagLifetimes: Readonly<Record<string, Lifetime>> = { 'tls-curve-preferences': { since: '1.36' } }

/** Builds a flag table from space-separated flag names per type, and the lifetimes of those that some release lacks. */
export function flagTable(
  names: Partial<Record<FlagKind, string>>,
  lifetimes: Readonly<Record<string, Lifetime>> = {},
): FlagTable {
  return new Map(
    (Object.keys(names) as FlagKind[]).flatMap((kind) =>
      names[kind]!.split(/\s+/).map((name) => [name, { ...componentFlag(name, kind), ...lifetimes[name] }] as const),
    ),
  )
}

/** Gives all of a table's flags the same lifetime or deprecation. */
export function flagGroup(flags: FlagTable, shared: Partial<FlagDeclaration>): FlagTable {
  return new Map([...flags].map(([name, flag]) => [name, { ...flag, ...shared }]))
}

/** Parsed flags. A repeated flag has its last value, and list flags accumulate. */
export class CommandLine {
  readonly #values: ReadonlyMap<string, readonly string[]>

  constructor(values: ReadonlyMap<string, readonly string[]>) {
    this.#values = values
  }

  static of({ typed }: FlagValues): CommandLine {
    const given = new Map<string, string[]>()
    for (const { flag, value } of typed) given.set(flag.name, [...(given.get(flag.name) ?? []), value])
    return new CommandLine(given)
  }

  /** The flags that were given. */
  names(): string[] {
    return [...this.#values.keys()]
  }

  text(name: string): string | undefined {
    return this.#values.get(name)?.at(-1)
  }

  /** The entries of a list, or undefined when the flag is not given. */
  list(name: string): readonly string[] | undefined {
    return this.#values
      .get(name)
      ?.flatMap((value) => value.split(','))
      .map((entry) => entry.trim())
      .filter((entry) => entry !== '')
  }

  /** Every `key=value` of a repeatable flag. */
  pairs(name: string): readonly (readonly [key: string, value: string])[] {
    return [
      ...new Map(
        (this.#values.get(name) ?? []).map((pair) => [
          pair.slice(0, pair.indexOf('=')).trim(),
          pair.slice(pair.indexOf('=') + 1).trim(),
        ]),
      ),
    ]
  }

  flag(name: string, otherwise: boolean): boolean {
    const value = this.text(name)
    return value === undefined ? otherwise : parseBool(value) === true
  }

  number(name: string, otherwise: number): number {
    const value = this.text(name)
    return value === undefined ? otherwise : Number(value)
  }

  durationMs(name: string, otherwise: number): number {
    return parseDuration(this.text(name) ?? '') ?? otherwise
  }

  has(name: string): boolean {
    return this.#values.has(name)
  }
}

/**
 * Parses the flags of a program without positional arguments (argv[0] not included). With a `release`, the flags that it
 * lacks are unknown. Throws FlagError.
 */
export function readFlags(program: string, flags: FlagTable, words: readonly string[], release?: Release): CommandLine {
  const declared = [...flags.values()].filter((flag) => !release || existsIn(flag, release))
  const { values, args } = parseFlags(declared, words, { underscores: true })
  if (args.length > 0)
    throw because(new FlagError(`"${program}" does not take any arguments, got [${args.map(quote).join(' ')}]`), {
      reason: 'stray-argument',
      value: args[0]!,
    })
  return CommandLine.of(values)
}

/** Files that flags name, as a component's container sees them. */
export interface FlagFiles {
  exists(path: string): boolean
  readText(path: string): string
}
