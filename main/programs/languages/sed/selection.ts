import type { Pattern } from '../../lib/regexp/pattern.ts'
import { ScriptError, type Address, type SedCommand } from './syntax.ts'

export interface Position {
  readonly text: string
  readonly number: number
  readonly isLast: boolean
}

/** Decides which lines the commands' addresses select. */
export class Selection {
  /** The last line of each open range, where that is known. */
  readonly #open = new Map<SedCommand, number | undefined>()
  readonly #closed = new Set<SedCommand>()
  #lastPattern: Pattern | undefined

  /** Starts again at the first line of a file. */
  reset(commands: readonly SedCommand[], opensAtZero: boolean): void {
    this.#open.clear()
    this.#closed.clear()
    for (const command of commands)
      if (opensAtZero && command.from?.kind === 'line' && command.from.number === 0) this.#open.set(command, undefined)
  }

  isInRange(command: SedCommand): boolean {
    return this.#open.has(command)
  }

  /** An empty pattern stands for the last one used. */
  use(pattern: Pattern | undefined): Pattern {
    this.#lastPattern = pattern ?? this.#lastPattern
    if (!this.#lastPattern) throw new ScriptError('no previous regular expression', 'no previous regexp')
    return this.#lastPattern
  }

  selects(command: SedCommand, position: Position): boolean {
    const { from, to } = command
    const { number } = position
    if (!from) return true
    if (!to) return this.#matches(from, position)
    const isFirst = !this.#open.has(command)
    if (isFirst) {
      // A range that starts at a number opens even if that line was skipped, but only once.
      const opens =
        from.kind === 'line' ? number >= from.number && !this.#closed.has(command) : this.#matches(from, position)
      if (!opens) return false
      this.#open.set(command, lastLineOf(to, number))
      if (to.kind === 'pattern') return true
    }
    const last = this.#open.get(command)
    if (last === undefined ? this.#matches(to, position) : number >= last) {
      this.#open.delete(command)
      this.#closed.add(command)
    }
    return to.kind !== 'line' || number <= to.number || (isFirst && this.#matches(from, position))
  }

  #matches(address: Address, { text, number, isLast }: Position): boolean {
    if (address.kind === 'line') return number === address.number
    if (address.kind === 'step') return number >= address.first && (number - address.first) % address.step === 0
    return address.kind === 'pattern' ? this.use(address.pattern).test(text) : isLast
  }
}

function lastLineOf(to: Address, first: number): number | undefined {
  if (to.kind === 'line') return to.number
  if (to.kind === 'count') return first + to.count
  if (to.kind === 'multiple') return to.count === 0 ? first : first + to.count - (first % to.count)
  return undefined
}
