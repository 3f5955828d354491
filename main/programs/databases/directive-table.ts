import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/**
 * Every setting that a real server knows, in lists separated by white space. A final `*` matches any rest of a name.
 * `name=a|b` gives the values that change nothing, the default first; `~` in them stands for a space.
 */
export interface DirectiveTable {
  /** What precedes a name in a note, such as `the Redis directive`. */
  readonly kind: string
  readonly simulated?: string
  /** Tuning, and the details of features that are refused. */
  readonly noEffect?: string
  /** The server starts without it, with a note. Never for a setting that protects or replicates data. */
  readonly noted?: string
  /** The server does not start. */
  readonly notSimulated?: string
}

export type DirectiveClass = Exclude<keyof DirectiveTable, 'kind'>

interface Entry {
  readonly class: DirectiveClass
  readonly values: readonly string[]
}

export const serversManual = { manual: 'servers.md#databases' } as const

const indexes = new WeakMap<DirectiveTable, ReadonlyMap<string, Entry>>()

/** The table's entries by name. A table is parsed on first use. */
export function entriesOf(table: DirectiveTable): ReadonlyMap<string, Entry> {
  const known = indexes.get(table)
  if (known) return known
  const index = new Map<string, Entry>()
  for (const kind of ['noEffect', 'noted', 'notSimulated', 'simulated'] as const)
    for (const entry of table[kind]?.match(/\S+/g) ?? []) {
      const [name, values] = entry.split('=')
      index.set(name!, { class: kind, values: values?.replaceAll('~', ' ').split('|') ?? [] })
    }
  indexes.set(table, index)
  return index
}

const plain = (value: string): string =>
  /^(?:0|no|off|false)$/i.test(value) ? '0' : /^(?:1|yes|on|true)$/i.test(value) ? '1' : value.toLowerCase()

/** Classifies a setting. Undefined if the real server rejects its name. */
export function classOf(table: DirectiveTable, name: string, value: string): DirectiveClass | undefined {
  const index = entriesOf(table)
  let entry = index.get(name)
  // The longest prefix decides. No name in a table is longer than 80 characters.
  for (let end = Math.min(name.length, 80); !entry && end > 0; end--) entry = index.get(`${name.slice(0, end)}*`)
  if (!entry || entry.class === 'simulated') return entry?.class
  return entry.values.some((each) => plain(each) === plain(value)) ? 'noEffect' : entry.class
}

export const startRefused = (feature: string): NotSimulatedError =>
  new NotSimulatedError(feature, 'the server does not start', serversManual)

/** Checks a setting at start-up. Throws NotSimulatedError if it is refused, and returns false if it is unknown. */
export function admitDirective(context: ProcessContext, table: DirectiveTable, name: string, value: string): boolean {
  const kind = classOf(table, name, value)
  if (kind === 'notSimulated') throw startRefused(`${table.kind} ${name}`)
  if (kind === 'noted') context.notSimulated(`${table.kind} ${name}`, 'it has no effect', serversManual)
  return kind !== undefined
}

/** Checks the variables that an image documents. Like the real scripts, it skips empty and unknown ones. */
export function admitVariables(context: ProcessContext, table: DirectiveTable): void {
  for (const [name, value] of context.env) if (value !== '') admitDirective(context, table, name, value)
}
