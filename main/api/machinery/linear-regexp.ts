import { RE2JS } from 're2js'
import { BoundedRegExp } from './regexp/bounded-regexp.ts'

/** A `RegExp` that RE2 matches in linear time, for user patterns outside any program's budget.
 *  Throws for lookaround and backreferences, as Go does. */
export class LinearRegExp extends RegExp {
  readonly #compiled: RE2JS

  constructor(source: string, flags: '' | 'i' = '') {
    super(source.replaceAll('(?P<', '(?<'), flags)
    try {
      this.#compiled = RE2JS.compile(source, flags === 'i' ? RE2JS.CASE_INSENSITIVE : 0)
    } catch (error) {
      throw new SyntaxError((error as Error).message, { cause: error })
    }
  }

  override exec(text: string): RegExpExecArray | null {
    const matcher = this.#compiled.matcher(text)
    if (!matcher.find()) return null
    const found = Array.from({ length: matcher.groupCount() + 1 }, (_, group) => matcher.group(group) ?? undefined)
    const named = Object.entries(this.#compiled.namedGroups()).map(([name, group]) => [name, found[group as number]])
    const groups = named.length > 0 ? Object.fromEntries(named) : undefined
    return Object.assign(found, { index: matcher.start(), input: text, groups }) as RegExpExecArray
  }
}

/** For tools that take Perl's syntax: RE2, or bounded backtracking for lookaround and backreferences.
 *  A match may then throw MatchLimit, which must reach the user as an error. */
export function perlPattern(source: string, flags: '' | 'i' = ''): RegExp {
  try {
    return new LinearRegExp(source, flags)
  } catch {
    return new BoundedRegExp(source, flags)
  }
}
