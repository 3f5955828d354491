import { RE2JS, RE2JSSyntaxException } from 're2js'
import { raise } from './exceptions.ts'
import type { Machine } from './machine.ts'
import { floatText, str } from './text.ts'
import { Dict, type Native, Tuple, type Named, type Steps, type Value } from './values.ts'
import { bigintBytes } from '../../../node/runtime/processes/budget/reachable-size.ts'
import { spendOnProduct } from '../../lib/metered-values.ts'
import { spend } from '../../../node/runtime/processes/budget/operation.ts'
import { squareRoot, whole } from '../calculator/decimal.ts'

type Act = Native['act']

function jsonString(text: string, ascii: boolean): string {
  const quoted = JSON.stringify(text)
  return ascii
    ? quoted.replace(/[\u007f-\uffff]/g, (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`)
    : quoted
}

interface JsonStyle {
  readonly indent: string | undefined
  readonly comma: string
  readonly colon: string
  readonly sorts: boolean
  readonly ascii: boolean
  readonly otherwise: Value
}

function styleOf(named: Named): JsonStyle {
  const indent = named.get('indent') ?? null
  const separators = named.get('separators')
  const [comma, colon] =
    separators instanceof Tuple ? separators.items.map(String) : [indent === null ? ', ' : ',', ': ']
  return {
    indent: indent === null ? undefined : typeof indent === 'string' ? indent : ' '.repeat(Number(indent)),
    comma: comma!,
    colon: colon!,
    sorts: named.get('sort_keys') === true,
    ascii: named.get('ensure_ascii') !== false,
    otherwise: named.get('default') ?? null,
  }
}

function* jsonOf(machine: Machine, value: Value, style: JsonStyle, depth: number): Steps<string> {
  if (value === null) return 'null'
  if (typeof value === 'string') return jsonString(value, style.ascii)
  if (typeof value === 'boolean' || typeof value === 'bigint') return String(value)
  if (typeof value === 'number')
    return Number.isFinite(value)
      ? floatText(value)
      : { inf: 'Infinity', '-inf': '-Infinity', nan: 'NaN' }[floatText(value)]!
  const [open, close, parts] = ['', '', [] as string[]]
  const whole = (left: string, inner: readonly string[], right: string): string => {
    if (inner.length === 0) return left + right
    if (style.indent === undefined) return left + inner.join(style.comma) + right
    const line = `\n${style.indent.repeat(depth + 1)}`
    return `${left}${line}${inner.join(style.comma.trimEnd() + line)}\n${style.indent.repeat(depth)}${right}`
  }
  if (Array.isArray(value) || value instanceof Tuple) {
    for (const item of Array.isArray(value) ? value : value.items)
      parts.push(yield* jsonOf(machine, item, style, depth + 1))
    return whole(`[${open}`, parts, `${close}]`)
  }
  if (value instanceof Dict) {
    const pairs: { readonly name: string; readonly value: Value }[] = []
    for (const entry of value.entries.values()) {
      if (typeof entry.key === 'object' && entry.key !== null)
        raise('TypeError', `keys must be str, int, float, bool or None, not ${machine.typeName(entry.key)}`)
      pairs.push({
        name: typeof entry.key === 'string' ? entry.key : yield* jsonOf(machine, entry.key, style, 0),
        value: entry.value,
      })
    }
    if (style.sorts) pairs.sort((a, b) => (a.name < b.name ? -1 : Number(a.name > b.name)))
    for (const pair of pairs)
      parts.push(
        `${jsonString(pair.name, style.ascii)}${style.colon}${yield* jsonOf(machine, pair.value, style, depth + 1)}`,
      )
    return whole('{', parts, '}')
  }
  if (style.otherwise !== null)
    return yield* jsonOf(machine, yield* machine.call(style.otherwise, [value]), style, depth)
  return raise('TypeError', `Object of type ${machine.typeName(value)} is not JSON serializable`)
}

/**
 * A JSON parser that keeps integers distinct from floats. An error is a position and a message, which json.py raises.
 */
class JsonReader {
  #at = 0
  readonly #source: string
  constructor(source: string) {
    this.#source = source
  }

  read(): Value {
    const value = this.#value()
    this.#blank()
    return this.#at < this.#source.length ? this.#fail('Extra data') : value
  }

  #blank(): void {
    while (/\s/.test(this.#source[this.#at] ?? '')) this.#at++
  }

  #take(letter: string): boolean {
    this.#blank()
    if (this.#source[this.#at] !== letter) return false
    this.#at++
    return true
  }

  #fail(reason: string, at = this.#at): never {
    const before = this.#source.slice(0, at)
    const line = before.split('\n').length
    return raise('ValueError', `${reason}: line ${line} column ${at - before.lastIndexOf('\n')} (char ${at})`)
  }

  #value(): Value {
    this.#blank()
    const token = /"(?:[^"\\\x00-\x1f]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?|true|false|null|NaN|-?Infinity/y
    token.lastIndex = this.#at
    const text = token.exec(this.#source)?.[0]
    if (text !== undefined) {
      this.#at += text.length
      if (text.startsWith('"')) return JSON.parse(text) as string
      return /^-?\d+$/.test(text)
        ? BigInt(text)
        : ({ true: true, false: false, null: null }[text] ?? (text === 'null' ? null : Number(text)))
    }
    if (this.#take('[')) {
      const items: Value[] = []
      if (this.#take(']')) return items
      do items.push(this.#value())
      while (this.#take(','))
      return this.#take(']') ? items : this.#fail("Expecting ',' delimiter")
    }
    if (!this.#take('{')) return this.#fail('Expecting value')
    const dict = new Dict()
    if (this.#take('}')) return dict
    do {
      this.#blank()
      if (this.#source[this.#at] !== '"') this.#fail('Expecting property name enclosed in double quotes')
      const name = this.#value()
      if (!this.#take(':')) this.#fail("Expecting ':' delimiter")
      dict.set(name, this.#value())
    } while (this.#take(','))
    return this.#take('}') ? dict : this.#fail("Expecting ',' delimiter")
  }
}

const number = (value: Value | undefined): number =>
  typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean'
    ? Number(value)
    : raise('TypeError', 'must be real number')
const plain = Object.fromEntries(
  (
    [
      'exp',
      'sin',
      'cos',
      'tan',
      'asin',
      'acos',
      'atan',
      'log2',
      'log10',
      'hypot',
      'atan2',
      'cbrt',
      'sinh',
      'cosh',
      'tanh',
      'fround',
    ] as const
  ).map((name) => [
    name,
    (_: Machine, given: readonly Value[]) => (Math[name] as (...values: number[]) => number)(...given.map(number)),
  ]),
)

export const mathActs: Readonly<Record<string, Act>> = {
  ...plain,
  sqrt: (_, [value]) => (number(value) < 0 ? raise('ValueError', 'math domain error') : Math.sqrt(number(value))),
  log: (_, [value, base]) =>
    number(value) <= 0
      ? raise('ValueError', 'math domain error')
      : Math.log(number(value)) / (base === undefined ? 1 : Math.log(number(base))),
  pow: (_, [base, exponent]) => number(base) ** number(exponent),
  fabs: (_, [value]) => Math.abs(number(value)),
  floor: (_, [value]) => (typeof value === 'bigint' ? value : BigInt(Math.floor(number(value)))),
  ceil: (_, [value]) => (typeof value === 'bigint' ? value : BigInt(Math.ceil(number(value)))),
  trunc: (_, [value]) => BigInt(Math.trunc(number(value))),
  isnan: (_, [value]) => Number.isNaN(number(value)),
  isinf: (_, [value]) => Math.abs(number(value)) === Infinity,
  radians: (_, [value]) => (number(value) * Math.PI) / 180,
  degrees: (_, [value]) => (number(value) * 180) / Math.PI,
  isqrt: (_, [value]) => {
    const of = BigInt(value as bigint)
    return of < 0n ? raise('ValueError', 'isqrt() argument must be nonnegative') : squareRoot(whole(of), 0).value
  },
  gcd: (_, given) =>
    (given as readonly bigint[]).reduce((a, b) => {
      let [left, right] = [a < 0n ? -a : a, b < 0n ? -b : b]
      while (right > 0n) {
        spendOnProduct(bigintBytes(left), 8)
        ;[left, right] = [right, left % right]
      }
      return left
    }, 0n),
  factorial: function* (machine, [value]) {
    let product = 1n
    for (let factor = 2n; factor <= BigInt(value as bigint); factor++) {
      spendOnProduct(bigintBytes(product), 8)
      product *= factor
      if (machine.due()) yield* machine.yieldCpu()
    }
    return product
  },
}

export const jsonActs: Readonly<Record<string, Act>> = {
  dumps: (machine, [value = null], named) => jsonOf(machine, value, styleOf(named), 0),
  loads: function* (machine, [source = null]) {
    return new JsonReader(
      source instanceof Uint8Array ? new TextDecoder().decode(source) : yield* str(machine, source),
    ).read()
  },
}

/** Regular expression primitives. Matching takes linear time for any pattern. */
export const patternActs: Readonly<Record<string, Act>> = {
  /** Matches from index `at`. Returns the spans of the whole match and of each group, or None. */
  match: (_, [source, flags, text, at, whole]) => {
    const pattern = compiled(String(source), Number(flags))
    const matcher = pattern.matcher(String(text))
    const found = whole === 'full' ? matcher.matches() : matcher.find(Number(at))
    spend(0.005 + Math.max(0, (found ? matcher.end() : String(text).length) - Number(at)) / 20_000)
    if (!found || (whole !== false && matcher.start() !== Number(at))) return null
    return Array.from({ length: pattern.groupCount() + 1 }, (__, group) =>
      matcher.start(group) < 0 ? null : new Tuple([BigInt(matcher.start(group)), BigInt(matcher.end(group))]),
    )
  },
  names: (_, [source, flags]) =>
    Dict.of(
      Object.entries(compiled(String(source), Number(flags)).namedGroups() as Record<string, number>).map(
        ([name, index]) => [name, BigInt(index)],
      ),
    ),
  escape: (_, [text]) => String(text).replace(/[\\^$.*+?()[\]{}|#&~\-\s]/g, '\\$&'),
}

function compiled(source: string, flags: number): RE2JS {
  const chosen =
    (flags & 2 ? RE2JS.CASE_INSENSITIVE : 0) | (flags & 8 ? RE2JS.MULTILINE : 0) | (flags & 16 ? RE2JS.DOTALL : 0)
  try {
    return RE2JS.compile(source.replace(/\\Z/g, '\\z'), chosen)
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException)) throw error
    return raise('ValueError', error.message)
  }
}
