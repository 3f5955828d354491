/**
 * Every option of a real tool, in three classes. Lists are separated by white space, and commas join the names of one
 * option: `-n,--lines=`. A final `=` means that the option takes a value, and `==` two. `[=]` after a name means an
 * optional value, which must be attached. Programs know an option by its first name, without dashes.
 */
export interface OptionTable {
  readonly simulated?: string
  /** Accepted and dropped, because the result in the simulation is the same without them. */
  readonly noEffect?: string
  /** Refused by name, with a note. */
  readonly notSimulated?: string
  /** The option that lists the supported ones, unless a list above has it. Default: `--help`. */
  readonly help?: string
  /** The names of the version option, and its output. `{}` stands for the command's name. */
  readonly version?: readonly [names: string, text: string]
  /** The exit code of a usage error or a refusal. Default: 1. */
  readonly exitCode?: number
  /**
   * `words`: options are not clustered, and one or two dashes start a name (openssl, Go). `operands`: the tool has no
   * options, so every word is an operand. Default: getopt_long.
   */
  readonly syntax?: 'words' | 'operands'
  /** Long options cannot be abbreviated. */
  readonly exact?: boolean
  /** Each long option that takes no value also has a `--no-` form. */
  readonly negatable?: boolean
  /** The whole text of a usage error, for a tool that does not use getopt's. */
  readonly error?: (problem: OptionProblem, name: string, command: string) => string
  /** The options of the BusyBox applet, if there is one. It inherits nothing. */
  readonly busybox?: OptionTable
}

export type OptionProblem = 'unknown' | 'ambiguous' | 'missing-value' | 'unexpected-value'
export type OptionClass = 'simulated' | 'noEffect' | 'notSimulated' | 'help' | 'version'

/** One name of an option. */
export interface OptionName {
  readonly name: string
  /** All names of the option. The names of one option share this array. */
  readonly names: readonly string[]
  readonly key: string
  readonly values: 0 | 1 | 2 | 'optional'
  readonly class: OptionClass
}

const indexes = new WeakMap<OptionTable, ReadonlyMap<string, OptionName>>()

/** The table's names. A table is parsed on first use. */
export function namesOf(table: OptionTable): ReadonlyMap<string, OptionName> {
  const known = indexes.get(table)
  if (known) return known
  const index = new Map<string, OptionName>()
  const lists = { ...table, help: table.help ?? '--help', version: table.version?.[0] }
  for (const kind of ['help', 'version', 'notSimulated', 'noEffect', 'simulated'] as const)
    for (const entry of lists[kind]?.match(/\S+/g) ?? []) {
      const values = entry.endsWith('==') ? 2 : entry.endsWith('=') ? 1 : 0
      const written = entry.slice(0, entry.length - values).split(/(?<=[^-]),(?=.)/)
      const names = written.map((name) => name.replace('[=]', ''))
      const key = names[0]!.replace(/^--?(?=.)/, '')
      for (const [at, name] of names.entries())
        index.set(name, { name, names, key, values: name === written[at] ? values : 'optional', class: kind })
    }
  indexes.set(table, index)
  return index
}

/** Finds a name, or a long option's abbreviation. An ambiguous one gives its candidates, and an unknown one none. */
export function matchOption(table: OptionTable, name: string): readonly OptionName[] {
  const index = namesOf(table)
  const exact =
    index.get(name) ?? (table.syntax === 'words' ? index.get(name.slice(1)) : undefined) ?? negated(table, name)
  if (exact) return [exact]
  if (table.exact || table.syntax === 'words' || !/^--./.test(name)) return []
  const candidates = [...index.values()].filter((each) => each.name.startsWith(name))
  return candidates.every(({ names }) => names === candidates[0]!.names) ? candidates.slice(0, 1) : candidates
}

function negated(table: OptionTable, name: string): OptionName | undefined {
  if (!table.negatable || !name.startsWith('--')) return undefined
  const opposite = namesOf(table).get(name.startsWith('--no-') ? `--${name.slice(5)}` : `--no-${name.slice(2)}`)
  if (opposite?.values !== 0) return undefined
  const kind = opposite.class === 'noEffect' ? 'noEffect' : 'notSimulated'
  return { name, names: [name], key: name.slice(2), values: 0, class: kind }
}

/** The options that `--help` lists: those that work here. */
export function optionList(table: OptionTable): string {
  const lines = [...namesOf(table).values()]
    .filter((each) => each.name === each.names.at(-1) && (each.class === 'simulated' || each.class === 'noEffect'))
    .map(
      ({ names, values }) => `  ${names.join(', ')}${values === 'optional' ? '[=VALUE]' : ' VALUE'.repeat(values)}\n`,
    )
  return lines.length > 0 ? `\nOptions:\n${lines.sort().join('')}` : ''
}
