import type { FlagDeclaration } from '../../api/machinery/flags/flag.ts'
import { parseFlags } from '../../api/machinery/flags/parse.ts'

export type FlagKind = 'text' | 'bool' | 'list'

/** The flags that were given, on the command line or as fields of a `--config` file. */
export interface Flags {
  readonly operands: readonly string[]
  readonly texts: ReadonlyMap<string, string>
  readonly lists: ReadonlyMap<string, readonly string[]>
}

const shorthands: Readonly<Record<string, string>> = { force: 'f', yes: 'y', output: 'o', v: 'v' }

/** Parses a subcommand's flags, and `-v`. Throws FlagError. */
export function readFlags(words: readonly string[], kinds: Readonly<Record<string, FlagKind>> = {}): Flags {
  const declared = Object.entries<FlagKind>({ ...kinds, v: 'text' }).map(([name, kind]): FlagDeclaration => ({
    name,
    short: shorthands[name],
    type: kind === 'text' ? 'string' : kind,
  }))
  const { values, args } = parseFlags(declared, words)
  const texts = new Map<string, string>()
  const lists = new Map<string, string[]>()
  for (const { flag, value } of values.typed)
    if (flag.type === 'list') lists.set(flag.name, values.list(flag.name).filter(Boolean))
    else texts.set(flag.name, value)
  return { operands: args, texts, lists }
}
