import type { ProcessContext } from '../../../../node/runtime/processes/program.ts'
import { fail } from '../../../lib/distribution.ts'
import type { Predicate, Search } from './search.ts'

/** Parses the operands of a primary (a test, action or option such as `-name`) into a predicate. */
export type Primary = (word: string, args: Arguments, search: Search) => Predicate | Promise<Predicate>

/** A cursor over the arguments that form find's expression. */
export class Arguments {
  readonly #context: ProcessContext
  readonly #words: readonly string[]
  #at = 0

  constructor(context: ProcessContext, words: readonly string[]) {
    this.#context = context
    this.#words = words
  }

  peek(): string | undefined {
    return this.#words[this.#at]
  }

  next(): string | undefined {
    return this.#words[this.#at++]
  }

  /** Reads the operand of the primary `word`. Exits the program if it is missing. */
  async operand(word: string): Promise<string> {
    return this.next() ?? this.failMissing(word)
  }

  /** Reads an operand of the form `N`, `+N` or `-N`. Exits the program if it is invalid. */
  async numeric(word: string): Promise<string> {
    const text = await this.operand(word)
    if (/^[-+]?\d+$/.test(text)) return text
    return fail(
      this.#context,
      word.endsWith('depth')
        ? `Expected a positive decimal integer argument to ${word}, but got '${text}'`
        : `invalid argument '${text}' to '${word}'`,
      `invalid number '${text}'`,
    )
  }

  failMissing(word: string): Promise<never> {
    return fail(this.#context, `missing argument to \`${word}'`, `${word} requires an argument`)
  }
}
