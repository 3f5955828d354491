/** A request's query, parsed like Go's url.Values and the API's conversions of them. */
import { quote } from '../go-text.ts'

export class Query {
  readonly text: string
  #values: Map<string, string[]> | undefined

  constructor(text: string) {
    this.text = text
  }

  /** The first value, '' when absent. */
  get(name: string): string {
    return this.#parsed().get(name)?.[0] ?? ''
  }

  has(name: string): boolean {
    return this.#parsed().has(name)
  }

  all(name: string): readonly string[] {
    return this.#parsed().get(name) ?? []
  }

  names(): IterableIterator<string> {
    return this.#parsed().keys()
  }

  /** Parses a boolean as the API does: absent, `0` and `false` (in any case) are false, and all else is true. */
  flag(name: string): boolean {
    return this.optionalFlag(name) ?? false
  }

  /** A boolean that may be absent. `?name` and `?name=` are true. */
  optionalFlag(name: string): boolean | undefined {
    if (!this.has(name)) return undefined
    const value = this.get(name)
    return value !== '0' && value.toLowerCase() !== 'false'
  }

  /** Parses an integer, or returns Go's parse error. */
  integer(name: string): number | undefined | QueryProblem {
    const text = this.get(name)
    if (text === '') return undefined
    if (!/^[+-]?\d+$/.test(text)) return new QueryProblem(`strconv.ParseInt: parsing ${quote(text)}: invalid syntax`)
    const value = Number(text)
    if (!Number.isSafeInteger(value))
      return new QueryProblem(`strconv.ParseInt: parsing ${quote(text)}: value out of range`)
    return value
  }

  /** Frees the parsed values, which are parsed again if needed. For requests that stay open. */
  release(): void {
    this.#values = undefined
  }

  #parsed(): Map<string, string[]> {
    if (this.#values) return this.#values
    const values = new Map<string, string[]>()
    if (this.text !== '') {
      for (const piece of this.text.split('&')) {
        if (piece === '' || piece.includes(';')) continue
        const equals = piece.indexOf('=')
        const name = unescapeText(equals < 0 ? piece : piece.slice(0, equals))
        const value = unescapeText(equals < 0 ? '' : piece.slice(equals + 1))
        if (name === undefined || value === undefined) continue
        const known = values.get(name)
        if (known) known.push(value)
        else values.set(name, [value])
      }
    }
    return (this.#values = values)
  }
}

export class QueryProblem {
  readonly message: string
  constructor(message: string) {
    this.message = message
  }
}

function unescapeText(text: string): string | undefined {
  if (!text.includes('%') && !text.includes('+')) return text
  try {
    return decodeURIComponent(text.replaceAll('+', ' '))
  } catch {
    return undefined
  }
}
