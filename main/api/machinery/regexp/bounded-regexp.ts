import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { Matcher } from './matcher.ts'
import { parsePattern } from './syntax.ts'

// Estimated host CPU time: a million steps, refilled by 20 for each character searched.
const burstMs = 100
const characterMs = 0.002

/** A match was abandoned, so nobody knows whether the text matches. */
export class MatchLimit extends NotSimulatedError {
  constructor() {
    super('a regular expression that backtracks this much', 'the match ends with an error')
  }
}

/** A backtracking `RegExp` whose total work is linear in all the text it has seen. Past that, it throws MatchLimit. */
export class BoundedRegExp extends RegExp {
  readonly #matcher: Matcher
  #leftMs = burstMs

  constructor(source: string, flags: '' | 'i') {
    super(source, flags)
    this.#matcher = new Matcher(parsePattern(this.source, false), flags, {
      spend: (hostMs) => {
        if ((this.#leftMs -= hostMs) < 0) throw new MatchLimit()
      },
      refuse(reason) {
        throw new SyntaxError(reason)
      },
    })
  }

  override exec(text: string): RegExpExecArray | null {
    this.#leftMs = Math.min(burstMs, this.#leftMs + (text.length + 1) * characterMs)
    return this.#matcher.exec(text, 0)
  }
}
