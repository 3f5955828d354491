/** Parses a router's rule, such as ``Host(`a`) && PathPrefix(`/b`)``, into matches of the route table. */
import type { RouteMatch, ValueMatch } from '../../../preload/contract/topics/routing.ts'

export class RuleError extends Error {}

export interface ParsedRule {
  /** A request must fit one of them. */
  readonly matches: readonly RouteMatch[]
  /** A part that is not simulated. `matches` then takes every request that the rule might take. */
  readonly notSimulated: string | undefined
}

const lengthMax = 4_096
const depthMax = 32
const matchesMax = 256

const escaped = (text: string): string => text.replace(/[^\w-]/g, '\\$&')
const hostPattern = (pattern: string): RouteMatch => ({
  headers: [{ name: 'host', type: 'regex', value: `(?:${pattern})\\.?(?::\\d+)?`, ignoreCase: true }],
})

/** Traefik's wildcard is one label, and the listener's is several, because it also serves Gateway API routes. */
export function hostMatch(host: string): RouteMatch {
  if (host === '*') return {}
  const hostname = host.toLowerCase()
  return host.startsWith('*.') ? { hostname, ...hostPattern(`[^.]+${escaped(host.slice(1))}`) } : { hostname }
}

const regex = (value: string) => ({ type: 'regex', value, anchor: 'none' }) as const

/** Returns undefined for a matcher that exists and is not simulated. */
function matcher(name: string, values: readonly string[], isV2: boolean): RouteMatch[] | undefined {
  const each = (build: (value: string) => RouteMatch): RouteMatch[] => {
    if (values.length === 1 || (isV2 && values.length > 1)) return values.map(build)
    throw new RuleError(
      `error while adding rule ${name}: unexpected number of parameters; got ${values.length}, expected one of [1]`,
    )
  }
  const path = (type: 'exact' | 'text-prefix'): RouteMatch[] | undefined => {
    const bad = values.find((value) => !value.startsWith('/'))
    if (bad !== undefined)
      throw new RuleError(`error while adding rule ${name}: path "${bad}" does not start with a '/'`)
    return isV2 && values.some((value) => value.includes('{'))
      ? undefined
      : each((value) => ({ path: { type, value } }))
  }
  const pair = (
    part: 'headers' | 'query',
    build: (value: string) => Omit<ValueMatch, 'name'>,
  ): RouteMatch[] | undefined =>
    values.length === 2 ? [{ [part]: [{ name: values[0]!, ...build(values[1]!) }] }] : undefined
  const exact = (value: string) => ({ type: 'exact', value }) as const
  switch (`${name}${isV2 ? ' v2' : ''}`) {
    case 'Host':
    case 'Host v2':
    case 'HostHeader v2':
      return each(hostMatch)
    case 'Path':
    case 'Path v2':
      return path('exact')
    case 'PathPrefix':
    case 'PathPrefix v2':
      return path('text-prefix')
    case 'PathRegexp':
      return each((value) => ({ path: regex(value) }))
    case 'Method':
    case 'Method v2':
      return each((value) => ({ method: value.toUpperCase() }))
    case 'Header':
    case 'Headers v2':
      return pair('headers', exact)
    case 'HeaderRegexp':
    case 'HeadersRegexp v2':
      return pair('headers', regex)
    case 'Query':
      return pair('query', exact)
    case 'QueryRegexp':
      return pair('query', regex)
    default:
      if (['ClientIP', 'HostRegexp', 'Query'].includes(name)) return undefined
      throw new RuleError(`unsupported function: ${name}`)
  }
}

class Parser {
  notSimulated: string | undefined
  readonly #tokens: string[]
  readonly #isV2: boolean

  constructor(text: string, isV2: boolean) {
    this.#tokens = (text.match(/`[^`]*`|"(?:[^"\\]|\\.)*"|\w+|&&|\|\||\S/g) ?? []).reverse()
    this.#isV2 = isV2
  }

  rule(): RouteMatch[] {
    const matches = this.#either(0)
    if (this.#tokens.length > 0) this.#fail('EOF')
    return matches
  }

  #either(depth: number): RouteMatch[] {
    const matches = this.#both(depth)
    while (this.#takes('||')) matches.push(...this.#both(depth))
    return matches
  }

  #both(depth: number): RouteMatch[] {
    let matches = this.#operand(depth)
    while (this.#takes('&&')) {
      const others = this.#operand(depth)
      if (matches.length * others.length > matchesMax)
        this.notSimulated ??= `a rule with more than ${matchesMax} alternatives`
      else matches = matches.flatMap((one) => others.map((other) => this.#joined(one, other)))
    }
    return matches
  }

  #joined(one: RouteMatch, other: RouteMatch): RouteMatch {
    if ((one.hostname && other.hostname) || (one.path && other.path) || (one.method && other.method))
      this.notSimulated ??= 'a rule that requires two hosts, paths or methods at once'
    const headers = [...(one.headers ?? []), ...(other.headers ?? [])]
    const query = [...(one.query ?? []), ...(other.query ?? [])]
    return { ...other, ...one, ...(headers.length > 0 && { headers }), ...(query.length > 0 && { query }) }
  }

  #operand(depth: number): RouteMatch[] {
    if (depth > depthMax) throw new RuleError(`it nests more than ${depthMax} deep, which is Orrery's limit`)
    if (this.#takes('!')) {
      this.#operand(depth + 1)
      this.notSimulated ??= 'negation in a rule'
      return [{}]
    }
    if (this.#takes('(')) {
      const inner = this.#either(depth + 1)
      return this.#takes(')') ? inner : this.#fail("')'")
    }
    const name = /^\w/.test(this.#tokens.at(-1) ?? '') ? this.#tokens.pop()! : this.#fail('operand')
    if (!this.#takes('(')) this.#fail("'('")
    const values: string[] = []
    do values.push(this.#text())
    while (this.#takes(','))
    if (!this.#takes(')')) this.#fail("')'")
    const matches = matcher(name, values, this.#isV2)
    if (!matches) this.notSimulated ??= `this use of the matcher ${name}`
    return matches ?? [{}]
  }

  #text(): string {
    const token = /^[`"]./s.test(this.#tokens.at(-1) ?? '') ? this.#tokens.pop()! : this.#fail('a string in backticks')
    return token.startsWith('`') ? token.slice(1, -1) : token.slice(1, -1).replace(/\\(.)/g, '$1')
  }

  #takes(token: string): boolean {
    return this.#tokens.at(-1) === token && this.#tokens.pop() !== undefined
  }

  #fail(expected: string): never {
    throw new RuleError(`expected ${expected}, found ${this.#tokens.at(-1) ?? 'EOF'}`)
  }
}

/** Throws RuleError. */
export function parseRule(text: string, isV2: boolean): ParsedRule {
  if (text.length > lengthMax) return { matches: [{}], notSimulated: `a rule of more than ${lengthMax} characters` }
  const parser = new Parser(text, isV2)
  return { matches: parser.rule(), notSimulated: parser.notSimulated }
}
