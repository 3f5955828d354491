import { spend } from '../../../node/runtime/processes/budget/operation.ts'
import { characterClasses } from '../../lib/regexp/nodes.ts'

/** Shell patterns: `*`, `?`, `[…]`, backslash escapes and, if `extended`, groups such as `@(a|b)`. */

export interface GlobOptions {
  readonly extended?: boolean
  readonly ignoreCase?: boolean
}

/** Text as its characters. A string serves when none has two code units. */
export type Characters = string | readonly string[]

type Term =
  | { readonly kind: 'any' }
  | { readonly kind: 'one'; readonly accepts: (character: string) => boolean }
  | { readonly kind: 'group'; readonly operator: string; readonly choices: readonly (readonly Term[])[] }

export const charactersOf = (text: string): Characters => (/[\ud800-\udbff]/.test(text) ? [...text] : text)

/** A compiled pattern. It tracks all positions that a match can reach at once, so it never backtracks. */
export class Glob {
  readonly #terms: readonly Term[]

  constructor(pattern: string, options: GlobOptions = {}) {
    this.#terms = compile([...pattern], options)
  }

  matches(text: string): boolean {
    const characters = charactersOf(text)
    return this.ends(characters, 0).at(-1) === characters.length
  }

  /** Where the matches that begin at `start` end, in ascending order. */
  ends(text: Characters, start: number): readonly number[] {
    return advance(this.#terms, text, [start], 1)
  }

  /** Where the matches that reach the end of the text begin, in descending order. */
  starts(text: Characters): readonly number[] {
    return advance(this.#terms, text, [text.length], -1)
  }
}

/** Matches terms from each of the positions, which are sorted in the direction of `step`, as is the result. */
function advance(terms: readonly Term[], text: Characters, from: readonly number[], step: 1 | -1): readonly number[] {
  let positions = from
  for (let index = 0; index < terms.length && positions.length > 0; index++) {
    const term = terms[step > 0 ? index : terms.length - 1 - index]!
    const next: number[] = []
    if (term.kind === 'any') for (let at = positions[0]!; at >= 0 && at <= text.length; at += step) next.push(at)
    else if (term.kind === 'one') {
      for (const at of positions) {
        const character = text[step > 0 ? at : at - 1]
        if (character !== undefined && term.accepts(character)) next.push(at + step)
      }
    } else for (const at of [...group(term, text, positions, step)].sort((a, b) => (a - b) * step)) next.push(at)
    spend((1 + positions.length + next.length) / 100_000)
    positions = next
  }
  return positions
}

function group(term: Term & { kind: 'group' }, text: Characters, from: readonly number[], step: 1 | -1): Set<number> {
  const { operator, choices } = term
  const once = (at: number): number[] => choices.flatMap((choice) => advance(choice, text, [at], step))
  spend(from.length / 2_000)
  if (operator === '!')
    return new Set(
      from.flatMap((at) => {
        const excluded = new Set(once(at))
        return advance([{ kind: 'any' }], text, [at], step).filter((end) => !excluded.has(end))
      }),
    )
  const reached = new Set(from.flatMap(once))
  // Iteration also visits the positions that are added on the way.
  if (operator === '*' || operator === '+') for (const at of reached) for (const end of once(at)) reached.add(end)
  if (operator === '*' || operator === '?') for (const at of from) reached.add(at)
  return reached
}

function compile(pattern: readonly string[], options: GlobOptions): Term[] {
  const terms: Term[] = []
  const one = (accepts: (character: string) => boolean): number => terms.push({ kind: 'one', accepts })
  spend(pattern.length / 10_000)
  for (let at = 0; at < pattern.length; at++) {
    const character = pattern[at]!
    const bounds = options.extended && pattern[at + 1] === '(' && '?*+@!'.includes(character) && bars(pattern, at + 1)
    const end = character === '[' ? bracketEnd(pattern, at) : -1
    if (bounds) {
      const choices = bounds.slice(1).map((to, index) => compile(pattern.slice(bounds[index]! + 1, to), options))
      terms.push({ kind: 'group', operator: character, choices })
      at = bounds.at(-1)!
    } else if (character === '*') terms.push({ kind: 'any' })
    else if (character === '?') one(() => true)
    else if (end > 0) {
      one(bracket(pattern.slice(at + 1, end).join(''), options))
      at = end
    } else {
      const literal = character === '\\' ? (pattern[++at] ?? '\\') : character
      one(options.ignoreCase ? (each) => each.toLowerCase() === literal.toLowerCase() : (each) => each === literal)
    }
  }
  return terms
}

/** The positions of a group's opening parenthesis, its bars and its closing parenthesis. */
function bars(pattern: readonly string[], open: number): number[] | undefined {
  const bounds = [open]
  spend(pattern.length / 100_000)
  for (let at = open, depth = 0; at < pattern.length; at++) {
    const character = pattern[at]
    if (character === '\\') at++
    else if (character === '[') at = Math.max(at, bracketEnd(pattern, at))
    else if (character === '(') depth++
    else if (character === '|' && depth === 1) bounds.push(at)
    else if (character === ')' && --depth === 0) return [...bounds, at]
  }
  return undefined
}

function bracketEnd(pattern: readonly string[], open: number): number {
  let at = open + 1
  if (pattern[at] === '!' || pattern[at] === '^') at++
  if (pattern[at] === ']') at++
  spend(pattern.length / 100_000)
  for (; at < pattern.length; at++) {
    if (pattern[at] === '\\') at++
    else if (pattern[at] === '[')
      at += (/^\[(?::\w+:|=.=|\..\.)\]/.exec(pattern.slice(at, at + 12).join(''))?.[0].length ?? 1) - 1
    else if (pattern[at] === ']') return at
  }
  return -1
}

const classes: Readonly<Record<string, string>> = {
  ...characterClasses,
  alpha: '\\p{L}',
  alnum: '\\p{L}0-9',
  upper: '\\p{Lu}',
  lower: '\\p{Ll}',
  word: '\\w',
  ascii: '\\x00-\\x7f',
}

function bracket(inner: string, { ignoreCase }: GlobOptions): (character: string) => boolean {
  const negated = /^[!^]/.test(inner)
  const code = (character: string): string => `\\u{${character.codePointAt(0)!.toString(16)}}`
  const source = inner
    .slice(negated ? 1 : 0)
    .replace(
      /\[:(\w+):\]|\[[=.](.)[=.]\]|\\?(.)(?:-\\?(.))?/gsu,
      (_, name: string | undefined, single: string | undefined, low: string, high: string | undefined) => {
        if (name !== undefined) return Object.hasOwn(classes, name) ? classes[name]! : ''
        if (high === undefined) return code(single ?? low)
        return low.codePointAt(0)! > high.codePointAt(0)! ? '' : `${code(low)}-${code(high)}`
      },
    )
  const set = new RegExp(`[${source}]`, ignoreCase ? 'iu' : 'u')
  return (character) => set.test(character) !== negated
}

export function escapeGlob(text: string): string {
  return text.replace(/[*?[\]\\()|!^@+-]/g, '\\$&')
}

export function matchGlob(pattern: string, text: string): boolean {
  return new Glob(pattern).matches(text)
}

/** Whether a pattern can match anything but itself. */
export function isGlob(pattern: string, extended = false): boolean {
  const plain = pattern.replace(/\\./gs, '_')
  const open = plain.indexOf('[')
  return /[*?]/.test(plain) || (open >= 0 && plain.includes(']', open)) || (extended && /[+@!]\(/.test(plain))
}
