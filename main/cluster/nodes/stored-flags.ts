import type { FlagTable } from '../../api/machinery/command-line.ts'

/** A flag with its value, or a stray word, whose name is empty. */
export interface StoredFlag {
  readonly name: string
  readonly value: string
  readonly words: readonly string[]
}

/** A command line that a migration edits. Unlike the parser, it accepts any words. */
export class StoredFlags {
  readonly changes: string[] = []
  #flags: StoredFlag[] = []

  constructor(words: readonly string[], table: FlagTable) {
    for (let at = 0; at < words.length; at++) {
      const word = words[at]!
      const [, spelling = '', value] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? []
      const name = spelling.replaceAll('_', '-')
      const next = name !== '' && value === undefined && table.get(name)?.type !== 'bool' ? words[at + 1] : undefined
      if (next === undefined || next.startsWith('-')) this.#flags.push({ name, value: value ?? 'true', words: [word] })
      else this.#flags.push({ name, value: next, words: [word, words[++at]!] })
    }
  }

  get words(): string[] {
    return this.#flags.flatMap(({ words }) => words)
  }

  find(name: string): StoredFlag | undefined {
    return this.#flags.findLast((flag) => flag.name === name)
  }

  /** Empty if the flag is not given. */
  value(name: string): string {
    return this.find(name)?.value ?? ''
  }

  set(name: string, value: string): void {
    const last = this.find(name)
    if (last?.value === value) return
    const flag = { name, value, words: [`--${name}=${value}`] }
    this.#flags = last ? this.#flags.map((each) => (each.name === name ? flag : each)) : [...this.#flags, flag]
    this.changes.push(`set ${flag.words[0]}`)
  }

  setIfMissing(name: string, value: string): void {
    if (this.value(name) === '') this.set(name, value)
  }

  remove(matches: (flag: StoredFlag) => boolean): void {
    const removed = this.#flags.filter(matches)
    this.#flags = this.#flags.filter((flag) => !removed.includes(flag))
    this.changes.push(...removed.map(({ words }) => `removed ${words[0]!.split('=')[0]}`))
  }
}
