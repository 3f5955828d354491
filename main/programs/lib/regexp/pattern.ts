import { Matcher } from '../../../api/machinery/regexp/matcher.ts'
import { pathCount, type PatternNode, type PatternSyntax } from '../../../api/machinery/regexp/syntax.ts'
import { budget, chargeNativeSearch, fitsNativeEngine } from './metered-regexp.ts'
import { someNode } from './nodes.ts'

type Rules = 'posix' | 'perl'

/** A compiled POSIX or Perl regular expression. Matching is charged to the program as CPU time. */
export class Pattern {
  readonly #rules: Rules
  readonly #engine: Engine
  readonly #unicodeSyntax: (() => PatternSyntax) | undefined
  #unicodeEngine: Engine | undefined
  /** The number of capturing groups. */
  readonly groups: number

  /** `unicodeSyntax` replaces `syntax` for text that is not ASCII. Its classes are slow to compile, so it waits. */
  constructor(rules: Rules, syntax: PatternSyntax, unicodeSyntax?: () => PatternSyntax) {
    this.#rules = rules
    this.#engine = new Engine(syntax, rules)
    this.#unicodeSyntax = unicodeSyntax
    this.groups = syntax.groups
  }

  test(text: string): boolean {
    return this.#engineFor(text).find(text, 0, false) !== null
  }

  /** The first match at or after `from`. Anchors still refer to the whole text. */
  exec(text: string, from = 0): RegExpExecArray | null {
    return this.#engineFor(text).find(text, from, true)
  }

  /** Every match in turn. As in sed and awk, an empty match directly after another match does not count. */
  *matches(text: string): Generator<RegExpExecArray> {
    const engine = this.#engineFor(text)
    let previousEnd = -1
    for (let from = 0; from <= text.length;) {
      const found = engine.find(text, from, true)
      if (!found) return
      const end = found.index + found[0].length
      if (end > previousEnd) yield found
      previousEnd = end
      from = found[0] === '' ? end + (text.codePointAt(end)! > 0xffff ? 2 : 1) : end
    }
  }

  /** Replaces the matches numbered `first` to `last`, counting from 1. Returns undefined if there are none. */
  replace(
    text: string,
    replacement: (found: RegExpExecArray) => string,
    first = 1,
    last = Infinity,
  ): string | undefined {
    let result = ''
    let copied = 0
    let count = 0
    for (const found of this.matches(text)) {
      if (++count < first) continue
      result += text.slice(copied, found.index) + replacement(found)
      copied = found.index + found[0].length
      if (count >= last) break
    }
    return count < first ? undefined : result + text.slice(copied)
  }

  /** Splits the text at each match that is not empty. */
  split(text: string): string[] {
    const pieces: string[] = []
    let start = 0
    for (const found of this.matches(text)) {
      if (found[0] === '') continue
      pieces.push(text.slice(start, found.index))
      start = found.index + found[0].length
    }
    pieces.push(text.slice(start))
    return pieces
  }

  #engineFor(text: string): Engine {
    if (!this.#unicodeSyntax || !/[\u0080-\uffff]/.test(text)) return this.#engine
    return (this.#unicodeEngine ??= new Engine(this.#unicodeSyntax(), this.#rules))
  }
}

/** Searches with V8 as far as its rules give the same result, and with the stepwise matcher from there. */
class Engine {
  readonly #syntax: PatternSyntax
  readonly #rules: Rules
  /** Finds where the first match starts. Undefined if V8 cannot. */
  readonly #native: RegExp | undefined
  /** Whether V8 also finds the right end and captures. */
  readonly #isExact: boolean
  readonly #pathsByLength: (number | undefined)[] = []
  #matcher: Matcher | undefined

  constructor(syntax: PatternSyntax, rules: Rules) {
    const { root } = syntax
    this.#syntax = syntax
    this.#rules = rules
    const ignoresCase = someNode(root, (node) => node.type === 'atom' && node.ignoreCase === true)
    const isBeyondV8 = (node: PatternNode): boolean =>
      node.type === 'reference' ||
      node.type === 'atomic' ||
      (ignoresCase && node.type === 'atom' && node.ignoreCase === false)
    this.#native = someNode(root, isBeyondV8)
      ? undefined
      : new RegExp(sourceOf(root, syntax), ignoresCase ? 'giu' : 'gu')
    // Without alternatives, and with only single characters repeated, the greedy match is also the longest.
    this.#isExact = !someNode(
      root,
      (node) =>
        node.type === 'keep' ||
        (node.type === 'choice' && rules === 'posix') ||
        (node.type === 'repeat' && node.body.type !== 'atom'),
    )
  }

  /** Without `exactly`, the result only tells whether there is a match. */
  find(text: string, from: number, exactly: boolean): RegExpExecArray | null {
    let start = from
    const paths = this.#paths(text.length)
    if (this.#native && fitsNativeEngine(paths, text.length)) {
      this.#native.lastIndex = from
      const found = this.#native.exec(text)
      chargeNativeSearch(paths, text, from, found)
      // V8 also tries assertions between the halves of a surrogate pair.
      if (found && text.codePointAt(found.index - 1)! > 0xffff) start = found.index + 1
      else if (!found || !exactly || this.#isExact) return found
      else start = found.index
    }
    return (this.#matcher ??= new Matcher(this.#syntax, 'u', budget, this.#rules)).exec(text, start)
  }

  #paths(length: number): number {
    if (length > 1_000) return pathCount(this.#syntax.root, length)
    return (this.#pathsByLength[length] ??= pathCount(this.#syntax.root, length))
  }
}

function sourceOf(node: PatternNode, syntax: PatternSyntax): string {
  switch (node.type) {
    case 'atom':
      return node.source
    case 'sequence':
      return node.items.map((item) => sourceOf(item, syntax)).join('')
    case 'choice':
      return `(?:${node.items.map((item) => sourceOf(item, syntax)).join('|')})`
    case 'group': {
      const name = [...syntax.names].find(([, index]) => index === node.index)?.[0]
      return `(${name === undefined ? '' : `?<${name}>`}${sourceOf(node.body, syntax)})`
    }
    case 'look':
      return `(?${node.behind ? '<' : ''}${node.negated ? '!' : '='}${sourceOf(node.body, syntax)})`
    case 'repeat':
      return `(?:${sourceOf(node.body, syntax)}){${node.min},${node.max === Infinity ? '' : node.max}}${node.lazy ? '?' : ''}`
    case 'keep':
    case 'reference':
    case 'atomic':
      return ''
  }
}
