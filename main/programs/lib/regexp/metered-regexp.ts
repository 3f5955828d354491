import { spend } from '../../../node/runtime/processes/budget/operation.ts'
import { Matcher, type MatchBudget } from '../../../api/machinery/regexp/matcher.ts'
import { parsePattern, pathCount, type PatternSyntax } from '../../../api/machinery/regexp/syntax.ts'
import { LimitExceeded } from '../../../node/runtime/processes/budget/limits.ts'

/** V8's regexp engine cannot be interrupted, so it is used only when a match takes at most this many steps. */
export const nativeStepsMax = 1_000_000
const linearPathsMax = 16

export const budget: MatchBudget = {
  spend,
  refuse(reason) {
    throw new LimitExceeded(reason)
  },
}

/** Whether V8 may search a text of this length. `paths` is the pattern's `pathCount`. */
export function fitsNativeEngine(paths: number, length: number): boolean {
  return paths <= linearPathsMax || paths * (length + 1) <= nativeStepsMax
}

export function chargeNativeSearch(paths: number, text: string, from: number, found: RegExpExecArray | null): void {
  const scanned = Math.max(0, (found ? found.index + found[0].length : text.length) - from)
  spend(0.0005 + (scanned * (1 + paths / 20)) / 1_000_000)
}

/**
 * A `RegExp` for user-supplied patterns. Matching is charged to the program as CPU time, and excessive backtracking
 * throws LimitExceeded.
 */
export class MeteredRegExp extends RegExp {
  #syntax: PatternSyntax | undefined
  #matcher: Matcher | undefined

  override exec(text: string): RegExpExecArray | null {
    const syntax = (this.#syntax ??= parsePattern(this.source, this.unicode))
    const from = this.global ? this.lastIndex : 0
    const paths = pathCount(syntax.root, text.length)
    if (!fitsNativeEngine(paths, text.length)) return this.execStepwise(text)
    const found = super.exec(text)
    chargeNativeSearch(paths, text, from, found)
    return found
  }

  execStepwise(text: string): RegExpExecArray | null {
    const syntax = (this.#syntax ??= parsePattern(this.source, this.unicode))
    const found = (this.#matcher ??= new Matcher(syntax, this.flags, budget)).exec(
      text,
      this.global ? this.lastIndex : 0,
    )
    if (this.global) this.lastIndex = found ? found.index + found[0].length : 0
    return found
  }

  /** Overridden because RegExp's own split would attempt a separate match at every character. */
  override [Symbol.split](text: string, limit?: number): string[] {
    const pieces: string[] = []
    let start = 0
    for (const found of text.matchAll(new MeteredRegExp(this.source, `${this.flags.replace('g', '')}g`))) {
      if (found[0] === '' && (found.index === start || found.index === text.length)) continue
      pieces.push(text.slice(start, found.index), ...found.slice(1))
      start = found.index + found[0].length
    }
    return [...pieces, text.slice(start)].slice(0, limit)
  }
}
