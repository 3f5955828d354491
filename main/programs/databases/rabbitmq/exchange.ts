import { plainValue, type Field, type FieldTable } from './field-table.ts'

export const exchangeTypes = ['direct', 'fanout', 'topic', 'headers'] as const
export type ExchangeType = (typeof exchangeTypes)[number]

export interface ExchangeOptions {
  readonly name: string
  readonly type: ExchangeType
  readonly durable: boolean
  readonly autoDelete: boolean
  /** Whether the exchange is internal, meaning that clients cannot publish to it directly. */
  readonly internal: boolean
  readonly arguments: FieldTable
}

export interface Binding {
  readonly source: string
  readonly kind: 'queue' | 'exchange'
  readonly destination: string
  readonly routingKey: string
  readonly arguments: FieldTable
}

/** An exchange and its bindings. */
export class Exchange {
  readonly options: ExchangeOptions
  readonly name: string
  readonly #bindings = new Map<string, Binding[]>()
  size = 0

  constructor(options: ExchangeOptions) {
    this.options = options
    this.name = options.name
  }

  *bindings(): Generator<Binding> {
    for (const bindings of this.#bindings.values()) yield* bindings
  }

  /** Finds an existing binding with the same routing key, destination and arguments. */
  find(binding: Binding): Binding | undefined {
    return this.#bindings
      .get(binding.routingKey)
      ?.find(
        (each) =>
          each.kind === binding.kind &&
          each.destination === binding.destination &&
          sameTable(each.arguments, binding.arguments),
      )
  }

  add(binding: Binding): void {
    const bindings = this.#bindings.get(binding.routingKey)
    if (bindings) bindings.push(binding)
    else this.#bindings.set(binding.routingKey, [binding])
    this.size++
  }

  remove(binding: Binding): void {
    const bindings = this.#bindings.get(binding.routingKey)
    const at = bindings?.indexOf(binding) ?? -1
    if (at < 0) return
    bindings!.splice(at, 1)
    if (bindings!.length === 0) this.#bindings.delete(binding.routingKey)
    this.size--
  }

  /** Returns the bindings that match a message's routing key or headers. */
  matching(routingKey: string, headers: FieldTable | undefined): Iterable<Binding> {
    switch (this.options.type) {
      case 'direct':
        return this.#bindings.get(routingKey) ?? []
      case 'fanout':
        return this.bindings()
      case 'topic': {
        const words = routingKey.split('.')
        return [...this.#bindings].flatMap(([pattern, bindings]) =>
          topicMatches(pattern.split('.'), words) ? bindings : [],
        )
      }
      case 'headers':
        return [...this.bindings()].filter((binding) => headersMatch(binding.arguments, headers ?? new Map()))
    }
  }
}

/** Matches a routing key against a topic pattern, in which `*` is exactly one word and `#` is zero or more. */
function topicMatches(pattern: readonly string[], words: readonly string[]): boolean {
  // `reached` holds the length, in words, of each routing key prefix that the pattern has matched so far.
  let reached = new Set([0])
  for (const part of pattern) {
    const next = new Set<number>()
    if (part === '#') for (let at = Math.min(...reached); at <= words.length; at++) next.add(at)
    else for (const at of reached) if (at < words.length && (part === '*' || part === words[at])) next.add(at + 1)
    if (next.size === 0) return false
    reached = next
  }
  return reached.has(words.length)
}

function headersMatch(wanted: FieldTable, headers: FieldTable): boolean {
  const mode = (wanted.get('x-match')?.value as string | undefined) ?? 'all'
  const counted = [...wanted].filter(([name]) =>
    mode.endsWith('-with-x') ? name !== 'x-match' : !name.startsWith('x-'),
  )
  const fits = ([name, field]: readonly [string, Field]): boolean => {
    const found = headers.get(name)
    return found !== undefined && (field.type === 'V' || sameField(field, found))
  }
  return mode.startsWith('any') ? counted.some(fits) : counted.every(fits)
}

/** Compares two fields by value, ignoring differences in numeric type. */
function sameField(a: Field, b: Field): boolean {
  return JSON.stringify(plainValue(a)) === JSON.stringify(plainValue(b))
}

function sameTable(a: FieldTable, b: FieldTable): boolean {
  return a.size === b.size && [...a].every(([name, field]) => b.has(name) && sameField(field, b.get(name)!))
}
