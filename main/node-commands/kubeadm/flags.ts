import type { FlagDeclaration } from '../../api/machinery/flags/flag.ts'
import { parseFlags } from '../../api/machinery/flags/parse.ts'
import type { Argument, Overrides } from './overrides.ts'

/** The flags that were given, on the command line or as fields of a `--config` file. */
export interface Flags {
  /** The words after those that select the implementation, such as `phase`, `certs`, `ca` for `init`. */
  readonly subcommand: readonly string[]
  readonly operands: readonly string[]
  readonly texts: ReadonlyMap<string, string>
  readonly lists: ReadonlyMap<string, readonly string[]>
  /** Only a `--config` file sets these two. */
  readonly overrides?: Overrides
  readonly kubeletArguments?: readonly Argument[]
}

/** Throws FlagError. */
export function readFlags(words: readonly string[], declared: readonly FlagDeclaration[]): Omit<Flags, 'subcommand'> {
  const { values, args } = parseFlags(declared, words, { underscores: true })
  const texts = new Map<string, string>()
  const lists = new Map<string, string[]>()
  for (const { flag, value } of values.typed)
    if (flag.type === 'list') lists.set(flag.name, values.list(flag.name).filter(Boolean))
    else texts.set(flag.name, value)
  return { operands: args, texts, lists }
}
