import { splitBytes } from '../../../kernel/byte-text.ts'
import type { ParsedOptions } from '../../lib/options.ts'
import type { Pattern } from '../../lib/regexp/pattern.ts'

export interface GrepLine {
  readonly text: string
  readonly number: number
  /** Of its first byte. Counted only for `-b`. */
  readonly offset: number
}

const colours = { match: '01;31', file: '35', number: '32', separator: '36' } as const

/** Formats what grep prints. */
export class GrepOutput {
  readonly #pattern: Pattern
  readonly #flags: ReadonlySet<string>
  readonly #named: boolean
  readonly #coloured: boolean
  /** The patterns of BusyBox's `-F`. Its `-o` prints the first that matches, once for each line. */
  readonly #literals: readonly string[] | undefined
  /** The line between groups of context. */
  readonly groupSeparator: string

  constructor(
    pattern: Pattern,
    { flags, values }: ParsedOptions,
    named: boolean,
    coloured: boolean,
    literals?: readonly string[],
  ) {
    this.#literals = literals
    this.#pattern = pattern
    this.#flags = flags
    this.#named = named
    this.#coloured = coloured
    const separator = this.#paint('separator', values.get('group-separator') ?? '--')
    this.groupSeparator = flags.has('no-group-separator') ? '' : `${separator}\n`
  }

  /** A selected line or a line of context. With `-o`, only its matches. */
  line(label: string, line: GrepLine, isSelected: boolean): string {
    const { text, number, offset } = line
    const flags = this.#flags
    const end = flags.has('z') ? '\0' : '\n'
    const mark = isSelected ? ':' : '-'
    const hasMatches = isSelected !== flags.has('v')
    if (!flags.has('o')) {
      const paint = ([found]: RegExpExecArray): string => this.#paint('match', found)
      const painted = this.#coloured && hasMatches ? this.#pattern.replace(text, paint) : undefined
      return this.#prefix(label, mark, number, offset) + (painted ?? text) + end
    }
    if (this.#literals && hasMatches) {
      const found = [...this.#pattern.matches(text)].map(([match]) => match.toLowerCase())
      const literal = this.#literals.find((each) => found.includes(each.toLowerCase()))
      return literal ? this.#prefix(label, mark, number, offset) + literal + end : ''
    }
    let result = ''
    for (const { 0: found, index } of hasMatches ? this.#pattern.matches(text) : []) {
      const at = flags.has('b') ? offset + splitBytes(text.slice(0, index)).length : 0
      if (found !== '') result += this.#prefix(label, mark, number, at) + this.#paint('match', found) + end
    }
    return result
  }

  count(label: string, count: number): string {
    return `${this.#named ? this.#file(label, this.#paint('separator', ':')) : ''}${count}\n`
  }

  fileName(label: string): string {
    return this.#file(label, '\n')
  }

  #file(label: string, end: string): string {
    return this.#paint('file', label) + (this.#flags.has('Z') ? '\0' : end)
  }

  #prefix(label: string, mark: string, number: number, offset: number): string {
    const separator = this.#paint('separator', mark)
    let prefix = this.#named ? this.#file(label, separator) : ''
    if (this.#flags.has('n')) prefix += this.#paint('number', String(number)) + separator
    if (this.#flags.has('b')) prefix += this.#paint('number', String(offset)) + separator
    return prefix
  }

  #paint(part: keyof typeof colours, text: string): string {
    return this.#coloured && text !== '' ? `\x1b[${colours[part]}m\x1b[K${text}\x1b[m\x1b[K` : text
  }
}
