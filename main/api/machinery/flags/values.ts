import { parseBool } from '../go-strconv.ts'
import { parseDuration } from '../time.ts'
import { readCsvRecord } from './csv.ts'
import type { FlagDeclaration } from './flag.ts'

/** The flag values of one invocation. Reading a flag that the command does not declare throws, since that is a bug. */
export class FlagValues {
  readonly #flags: ReadonlyMap<string, FlagDeclaration>
  readonly #given = new Map<string, string[]>()
  /** Every flag given on the command line, in order. */
  readonly typed: { readonly flag: FlagDeclaration; readonly value: string }[] = []

  constructor(flags: readonly FlagDeclaration[]) {
    this.#flags = new Map(flags.map((flag) => [flag.name, flag]))
  }

  set(flag: FlagDeclaration, value: string): void {
    this.typed.push({ flag, value })
    const known = this.#given.get(flag.name)
    if (known && (flag.type === 'list' || flag.type === 'array' || flag.type === 'pairs')) known.push(value)
    else this.#given.set(flag.name, [value])
  }

  /**
   * Returns only the global flags' values. A command's own flag with the same name (`create rolebinding --user`) does
   * not count.
   */
  inherited(globalFlags: readonly FlagDeclaration[], shadowed: (name: string) => boolean): FlagValues {
    const values = new FlagValues(globalFlags)
    for (const flag of globalFlags)
      if (!shadowed(flag.name)) for (const value of this.#given.get(flag.name) ?? []) values.set(flag, value)
    return values
  }

  has(name: string): boolean {
    return this.#flags.has(name)
  }

  changed(name: string): boolean {
    return this.#given.has(name)
  }

  text(name: string): string {
    return this.#given.get(name)?.at(-1) ?? this.#flag(name).default ?? ''
  }

  bool(name: string): boolean {
    return parseBool(this.text(name)) ?? false
  }

  int(name: string): number {
    return Number(this.text(name) || 0)
  }

  /** Returns milliseconds. */
  duration(name: string): number {
    return parseDuration(this.text(name)) ?? 0
  }

  list(name: string): string[] {
    const flag = this.#flag(name)
    const given = this.#given.get(name) ?? (flag.default ? [flag.default] : [])
    if (flag.type !== 'list' && flag.type !== 'pairs') return [...given]
    return given.flatMap((value) => {
      const fields = value === '' ? [] : readCsvRecord(value)
      return typeof fields === 'string' ? value.split(',') : fields
    })
  }

  /** The required flags that were not given. */
  missing(): string[] {
    return [...this.#flags.values()]
      .filter((flag) => flag.required && !this.changed(flag.name))
      .map((flag) => flag.name)
  }

  #flag(name: string): FlagDeclaration {
    const flag = this.#flags.get(name)
    if (!flag) throw new Error(`the command has no flag --${name}`)
    return flag
  }
}
