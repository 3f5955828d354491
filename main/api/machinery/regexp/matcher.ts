import type { PatternNode, PatternSyntax } from './syntax.ts'

type State =
  | { readonly type: 'accept' }
  | { readonly type: 'atom'; readonly atom: RegExp; readonly next: State }
  | { readonly type: 'save'; readonly slot: number; readonly next: State }
  | { readonly type: 'clear'; readonly slots: readonly number[]; readonly next: State }
  /** If nothing was consumed since `slot` was saved, goes to `exit`, or fails without one. */
  | { readonly type: 'progress'; readonly slot: number; readonly exit?: State; readonly next: State }
  | { readonly type: 'reference'; readonly group: number; readonly ignoreCase: boolean; readonly next: State }
  | { readonly type: 'atomic'; readonly body: State; readonly next: State }
  | {
      readonly type: 'look'
      readonly body: State
      readonly reach?: number
      readonly negated: boolean
      readonly next: State
    }
  | Split

interface Split {
  readonly type: 'split'
  readonly id: number
  /** The slot in which the innermost loop saves the start of its iteration. */
  readonly loop: number | undefined
  next: State
  other: State
}

/** Bounds a matcher. Both methods end the match by throwing. */
export interface MatchBudget {
  /** Charges estimated host CPU time. */
  spend(hostMs: number): void
  refuse(reason: string): never
}

/**
 * POSIX takes the longest match, and the others the first. Only ECMAScript forgets a loop's captures at each iteration,
 * and lets a reference to an unmatched group succeed. Only Perl ends a loop at an empty iteration.
 */
export type MatchRules = 'ecmascript' | 'posix' | 'perl'

const accept: State = { type: 'accept' }
const statesMax = 50_000
const stepMs = 0.0001

/**
 * A backtracking matcher that charges each step to a budget. It never tries a branch twice at one position, so only
 * backreferences and lookaround take more than linear time. RE2 supports neither.
 */
export class Matcher {
  readonly #syntax: PatternSyntax
  readonly #flags: string
  readonly #budget: MatchBudget
  readonly #rules: MatchRules
  readonly #start: State
  #slots: number
  #splits = 0
  #states = 0

  constructor(syntax: PatternSyntax, flags: string, budget: MatchBudget, rules: MatchRules = 'ecmascript') {
    this.#budget = budget
    this.#rules = rules
    this.#syntax = syntax
    this.#flags = `${flags.replace(/[gy]/g, '')}y`
    this.#slots = 2 * syntax.groups + 2
    this.#start = this.#compile({ type: 'group', index: 0, body: syntax.root }, accept)
  }

  exec(text: string, from: number): RegExpExecArray | null {
    const slots = this.#search(text, from)
    if (!slots) return null
    const found = Array.from({ length: this.#syntax.groups + 1 }, (_, group) => captured(text, slots, group))
    const named = [...this.#syntax.names].map(([name, group]) => [name, found[group]] as const)
    const groups = named.length > 0 ? Object.fromEntries(named) : undefined
    return Object.assign(found, { index: slots[0], input: text, groups }) as RegExpExecArray
  }

  /** The start and end of each group of the first match, or -1 for an unmatched group. */
  #search(text: string, from: number): number[] | undefined {
    const slots = new Array<number>(this.#slots).fill(-1)
    const tried = new Map<number, number>()
    const unicode = this.#flags.includes('u')
    for (let at = from; at <= text.length; at += unicode && text.codePointAt(at)! > 0xffff ? 2 : 1)
      if (this.#run(this.#start, text, at, slots, tried) >= 0) return slots
    return undefined
  }

  #compile(node: PatternNode, next: State, loop?: number): State {
    if (++this.#states > statesMax) this.#budget.refuse('regular expression too big')
    switch (node.type) {
      case 'atom':
        return { type: 'atom', atom: new RegExp(node.source, node.ignoreCase ? `i${this.#flags}` : this.#flags), next }
      case 'sequence':
        return node.items.reduceRight((rest, item) => this.#compile(item, rest, loop), next)
      case 'choice':
        return node.items
          .map((item) => this.#compile(item, next, loop))
          .reduceRight((other, first) => ({ type: 'split', id: this.#splits++, loop, next: first, other }))
      case 'group': {
        const slot = 2 * node.index
        return { type: 'save', slot, next: this.#compile(node.body, { type: 'save', slot: slot + 1, next }, loop) }
      }
      case 'reference': {
        const group = this.#syntax.names.get(node.group) ?? Number(node.group)
        return { type: 'reference', group, ignoreCase: node.ignoreCase ?? this.#flags.includes('i'), next }
      }
      case 'keep':
        return { type: 'save', slot: 0, next }
      case 'atomic':
        return { type: 'atomic', body: this.#compile(node.body, accept), next }
      case 'look': {
        const reach = node.behind ? widthMax(node.body) : undefined
        return { type: 'look', body: this.#compile(node.body, accept), reach, negated: node.negated, next }
      }
      case 'repeat':
        return this.#repeat(node, next, loop)
    }
  }

  #repeat({ body, min, max, lazy }: PatternNode & { type: 'repeat' }, exit: State, loop?: number): State {
    const slots = this.#rules === 'ecmascript' ? captureSlots(body) : []
    const round = (next: State, inside?: number): State => {
      const first = this.#compile(body, next, inside)
      return slots.length > 0 ? { type: 'clear', slots, next: first } : first
    }
    const slot = this.#slots++
    let start = exit
    for (let left = max === Infinity ? 1 : max - min; left > 0; left--) {
      const split: Split = { type: 'split', id: this.#splits++, loop, next: exit, other: exit }
      const next = max === Infinity ? split : start
      const progress: State = { type: 'progress', slot, exit: this.#rules === 'perl' ? exit : undefined, next }
      split[lazy ? 'other' : 'next'] =
        body.type === 'atom' ? round(next) : { type: 'save', slot, next: round(progress, slot) }
      start = split
    }
    for (let left = min; left > 0; left--) start = round(start, loop)
    return start
  }

  /** The end of the match, or -1 with `slots` unchanged. `tried` is a sparse bit set of branches by position. */
  #run(start: State, text: string, from: number, slots: number[], tried: Map<number, number>, end?: number): number {
    // Pairs: a state and the position to resume it at, or a slot and the value to restore.
    const stack: (State | number)[] = [start, from]
    const save = (slot: number, value: number): void => {
      stack.push(slot, slots[slot]!)
      slots[slot] = value
    }
    let longest: number[] | undefined
    while (stack.length > 0) {
      let at = stack.pop() as number
      const resumed = stack.pop()!
      if (typeof resumed === 'number') {
        slots[resumed] = at
        continue
      }
      for (let state = resumed; ; state = state.next) {
        this.#budget.spend(stepMs)
        if (state.type === 'accept') {
          if (start === this.#start && this.#rules === 'posix' && at < text.length) {
            if (at > (longest?.[1] ?? -1)) longest = [...slots]
          } else if (end === undefined || at === end) return at
          break
        } else if (state.type === 'atom') {
          state.atom.lastIndex = at
          if (!state.atom.test(text)) break
          at = state.atom.lastIndex
        } else if (state.type === 'split') {
          // An iteration that has consumed nothing may fail where another would not, so it is not recorded.
          if (!this.#syntax.hasReferences && (state.loop === undefined || slots[state.loop] !== at)) {
            const key = (at >> 5) * this.#splits + state.id
            const bits = tried.get(key) ?? 0
            if (bits & (1 << (at & 31))) break
            tried.set(key, bits | (1 << (at & 31)))
          }
          stack.push(state.other, at)
        } else if (state.type === 'save') save(state.slot, at)
        else if (state.type === 'clear') for (const slot of state.slots) save(slot, -1)
        else if (state.type === 'progress') {
          if (slots[state.slot] !== at) continue
          if (state.exit) stack.push(state.exit, at)
          break
        } else if (state.type === 'reference') {
          const wanted = captured(text, slots, state.group) ?? (this.#rules === 'ecmascript' ? '' : undefined)
          if (wanted === undefined) break
          const found = text.slice(at, (at += wanted.length))
          this.#budget.spend(wanted.length / 1_000_000)
          if (state.ignoreCase ? found.toLowerCase() !== wanted.toLowerCase() : found !== wanted) break
        } else {
          const inner = [...slots]
          if (state.type === 'atomic') at = this.#run(state.body, text, at, inner, new Map())
          if (state.type === 'atomic' ? at < 0 : this.#looks(state, text, at, inner) === state.negated) break
          for (const [slot, value] of inner.entries()) if (value !== slots[slot]) save(slot, value)
        }
      }
    }
    return longest ? Object.assign(slots, longest)[1]! : -1
  }

  #looks({ body, reach }: State & { type: 'look' }, text: string, at: number, slots: number[]): boolean {
    const tried = new Map<number, number>()
    if (reach === undefined) return this.#run(body, text, at, slots, tried) >= 0
    for (let from = Math.max(0, at - reach); from <= at; from++)
      if (this.#run(body, text, from, slots, tried, at) >= 0) return true
    return false
  }
}

function captured(text: string, slots: readonly number[], group: number): string | undefined {
  const end = slots[2 * group + 1] ?? -1
  return end < 0 ? undefined : text.slice(slots[2 * group], end)
}

function captureSlots(node: PatternNode): number[] {
  if ('items' in node) return node.items.flatMap(captureSlots)
  if (!('body' in node)) return []
  return [...(node.type === 'group' ? [2 * node.index + 1] : []), ...captureSlots(node.body)]
}

function widthMax(node: PatternNode): number {
  if ('items' in node) return node.items.reduce((sum, item) => sum + widthMax(item), 0)
  if (node.type === 'repeat') return node.max * widthMax(node.body) || 0
  return 'body' in node ? widthMax(node.body) : node.type === 'atom' ? 2 : Infinity
}
