import type { Machine } from './machine.ts'
import { baseException, raise } from './exceptions.ts'
import {
  SuperProxy,
  Dict,
  Instance,
  Method,
  Module,
  Native,
  PythonClass,
  PythonFunction,
  PythonSet,
  Range,
  Slice,
  Stream,
  Tuple,
  type Steps,
  type Value,
} from './values.ts'
import { bigintBytes } from '../../../node/runtime/processes/budget/reachable-size.ts'
import { spendOnProduct } from '../../lib/metered-values.ts'
import { spend } from '../../../node/runtime/processes/budget/operation.ts'

/** Formats Python values: repr, str, and the format specification mini-language. */

export function floatText(value: number): string {
  if (Number.isNaN(value)) return 'nan'
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf'
  const size = Math.abs(value)
  if (size !== 0 && (size < 1e-4 || size >= 1e16)) return value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2')
  return Number.isInteger(value) ? `${Object.is(value, -0) ? '-0' : value}.0` : String(value)
}

function stringText(text: string): string {
  const quote = text.includes("'") && !text.includes('"') ? '"' : "'"
  const body = text.replace(
    /[\\\n\r\t]|[\x00-\x1f\x7f]/g,
    (letter) =>
      ({ '\\': '\\\\', '\n': '\\n', '\r': '\\r', '\t': '\\t' })[letter] ??
      `\\x${letter.charCodeAt(0).toString(16).padStart(2, '0')}`,
  )
  return `${quote}${quote === "'" ? body.replaceAll("'", "\\'") : body}${quote}`
}

function bytesText(bytes: Uint8Array): string {
  return `b'${Array.from(bytes, (byte) => (byte === 10 ? '\\n' : byte === 13 ? '\\r' : byte === 9 ? '\\t' : byte === 92 ? '\\\\' : byte === 39 ? "\\'" : byte >= 32 && byte < 127 ? String.fromCharCode(byte) : `\\x${byte.toString(16).padStart(2, '0')}`)).join('')}'`
}

export function* repr(machine: Machine, value: Value): Steps<string> {
  if (typeof value === 'bigint') spendOnProduct(bigintBytes(value))
  else spend(0.0002 + (typeof value === 'string' || value instanceof Uint8Array ? value.length / 50_000 : 0))
  if (value === null) return 'None'
  if (value === true) return 'True'
  if (value === false) return 'False'
  if (typeof value === 'bigint') return String(value)
  if (typeof value === 'number') return floatText(value)
  if (typeof value === 'string') return stringText(value)
  if (value instanceof Uint8Array) return bytesText(value)
  if (Array.isArray(value)) return `[${yield* joined(machine, value)}]`
  if (value instanceof Tuple && value.kind) {
    const parts: string[] = []
    for (const [index, field] of value.kind.fields.entries())
      parts.push(`${field}=${yield* repr(machine, value.items[index]!)}`)
    return `${value.kind.name}(${parts.join(', ')})`
  }
  if (value instanceof Tuple) return `(${yield* joined(machine, value.items)}${value.items.length === 1 ? ',' : ''})`
  if (value instanceof Dict) {
    const parts: string[] = []
    for (const entry of value.entries.values())
      parts.push(`${yield* repr(machine, entry.key)}: ${yield* repr(machine, entry.value)}`)
    return value.missing === undefined
      ? `{${parts.join(', ')}}`
      : `defaultdict(${yield* repr(machine, value.missing)}, {${parts.join(', ')}})`
  }
  if (value instanceof PythonSet)
    return value.items.size === 0 ? 'set()' : `{${yield* joined(machine, [...value.items.values()])}}`
  if (value instanceof Range) return `range(${value.from}, ${value.to}${value.step === 1 ? '' : `, ${value.step}`})`
  if (value instanceof PythonFunction) return `<function ${value.name} at 0x7f3c2a1b4d60>`
  if (value instanceof Native) return `<built-in function ${value.name}>`
  if (value instanceof Method) return '<bound method>'
  if (value instanceof PythonClass)
    return `<class '${value.attributes.has('__module__') ? `${String(value.attributes.get('__module__'))}.` : ''}${value.name}'>`
  if (value instanceof Module) return `<module '${value.name}'${value.file ? ` from '${value.file}'` : ' (built-in)'}>`
  if (value instanceof Stream) return `<${value.kind} object at 0x7f3c2a1b4e50>`
  if (value instanceof Slice) return `slice(${yield* joined(machine, [value.from, value.to, value.step])})`
  if (value instanceof SuperProxy) return '<super object>'
  const own = value.class.find('__repr__')
  if (own !== undefined) return String(yield* machine.call(own, [value]))
  if (value.class.isA(baseException)) {
    const { items } = value.attributes.get('args') as Tuple
    return `${value.class.name}(${yield* joined(machine, items)})`
  }
  return `<${value.class.attributes.has('__module__') ? `${String(value.class.attributes.get('__module__'))}.` : ''}${value.class.name} object at 0x7f3c2a1b4fd0>`
}

function* joined(machine: Machine, values: readonly Value[]): Steps<string> {
  const parts: string[] = []
  for (const value of values) parts.push(yield* repr(machine, value))
  return parts.join(', ')
}

export function* str(machine: Machine, value: Value): Steps<string> {
  if (typeof value === 'string') return value
  if (!(value instanceof Instance)) return yield* repr(machine, value)
  const own = value.class.find('__str__')
  if (own !== undefined) return String(yield* machine.call(own, [value]))
  if (value.class.isA(baseException) && value.class.find('__repr__') === undefined) {
    const { items } = value.attributes.get('args') as Tuple
    if (items.length === 0) return ''
    if (items.length > 1 && typeof items[0] === 'bigint' && value.class.order.some(({ name }) => name === 'OSError'))
      return `[Errno ${items[0]}] ${String(items[1])}${items[2] === undefined ? '' : `: ${yield* repr(machine, items[2])}`}`
    if (items.length > 1) return yield* repr(machine, new Tuple(items))
    return value.class.name === 'KeyError' ? yield* repr(machine, items[0]!) : yield* str(machine, items[0]!)
  }
  return yield* repr(machine, value)
}

/** Implements format(), for specs such as `>10`, `.2f`, `08.3f`, `,`, `x` and `%`. */
export function* format(machine: Machine, value: Value, spec: string): Steps<string> {
  if (value instanceof Instance) {
    const own = value.class.find('__format__')
    if (own !== undefined) return String(yield* machine.call(own, [value, spec]))
  }
  if (spec === '') return yield* str(machine, value)
  const match = /^(?:(.)?([<>=^]))?([-+ ])?(#)?(0)?(\d+)?([,_])?(?:\.(\d+))?([bcdeEfFgGnosxX%])?$/su.exec(spec)
  if (!match) raise('ValueError', `Invalid format specifier '${spec}' for object of type '${machine.typeName(value)}'`)
  const [, fill, side, sign = '', alternate, zero, width, group, digits, kind] = match
  const isNumber = typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean'
  let body = isNumber
    ? numberText(value, kind, digits === undefined ? undefined : Number(digits), group, alternate !== undefined)
    : yield* str(machine, value)
  if (!isNumber && digits !== undefined) body = body.slice(0, Number(digits))
  if (isNumber && sign !== '' && sign !== '-' && !body.startsWith('-')) body = sign + body
  const room = Number(width ?? 0) - [...body].length
  if (room <= 0) return body
  const filler = fill ?? (zero ? '0' : ' ')
  const where = side ?? (zero && isNumber ? '=' : isNumber ? '>' : '<')
  if (where === '=')
    return /^[-+]/.test(body) ? body[0]! + filler.repeat(room) + body.slice(1) : filler.repeat(room) + body
  if (where === '^') return filler.repeat(Math.floor(room / 2)) + body + filler.repeat(Math.ceil(room / 2))
  return where === '<' ? body + filler.repeat(room) : filler.repeat(room) + body
}

function numberText(
  value: number | bigint | boolean,
  kind: string | undefined,
  digits: number | undefined,
  group: string | undefined,
  alternate: boolean,
): string {
  const grouped = (text: string): string =>
    group === undefined ? text : text.replace(/\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, group))
  const radix = { b: 2, o: 8, x: 16, X: 16 }[kind ?? '']
  if (radix !== undefined) {
    const text = BigInt(value)
      .toString(radix)
      .replace(/^(-?)/, alternate ? `$10${kind}` : '$1')
    return kind === 'X' ? text.toUpperCase() : text
  }
  if (kind === 'c') return String.fromCodePoint(Number(value))
  if (kind === 'd' || kind === 'n' || (kind === undefined && typeof value !== 'number' && digits === undefined))
    return grouped(String(BigInt(value)))
  const number = Number(value)
  if (kind === '%') return `${(number * 100).toFixed(digits ?? 6)}%`
  if (kind === 'e' || kind === 'E') {
    const text = number.toExponential(digits ?? 6).replace(/e([+-])(\d)$/, 'e$10$2')
    return kind === 'E' ? text.toUpperCase() : text
  }
  if (kind === 'f' || kind === 'F') return grouped(number.toFixed(digits ?? 6))
  if (digits === undefined)
    return grouped(kind === undefined ? floatText(number) : String(Number(number.toPrecision(6))))
  return grouped(String(Number(number.toPrecision(Math.max(1, digits)))))
}

/** Implements printf-style formatting, as in `"%s is %d" % values`. */
export function* percentFormat(machine: Machine, template: string, given: Value): Steps<string> {
  const values = given instanceof Tuple ? [...given.items] : [given]
  let result = ''
  let last = 0
  for (const match of template.matchAll(/%(?:\((\w+)\))?([-+ 0#]*)(\d+)?(?:\.(\d+))?([sdifrxXeEgGoc%])/g)) {
    const [whole, name, flags = '', width = '', digits, kind = 's'] = match
    result += template.slice(last, match.index)
    last = match.index + whole.length
    if (kind === '%') {
      result += '%'
      continue
    }
    const value = name === undefined ? values.shift() : given instanceof Dict ? given.get(name) : undefined
    if (value === undefined)
      raise(
        name === undefined ? 'TypeError' : 'KeyError',
        name === undefined ? 'not enough arguments for format string' : name,
      )
    if (!'sr'.includes(kind) && typeof value !== 'number' && typeof value !== 'bigint' && typeof value !== 'boolean')
      raise('TypeError', `%${kind} format: a real number is required, not ${machine.typeName(value)}`)
    const body =
      kind === 'r'
        ? yield* repr(machine, value)
        : kind === 's'
          ? yield* str(machine, value)
          : (kind === 'd' || kind === 'i') && typeof value === 'number'
            ? BigInt(Math.trunc(value))
            : value
    const spec = `${flags.includes('-') ? '<' : typeof body === 'string' ? '>' : ''}${flags.includes('+') ? '+' : ''}${flags.includes('0') ? '0' : ''}${width}${digits === undefined ? '' : `.${digits}`}${'sr'.includes(kind) ? '' : kind === 'i' ? 'd' : kind}`
    result += yield* format(machine, body, spec)
  }
  if (values.length > 0 && given instanceof Tuple && !template.includes('%('))
    raise('TypeError', 'not all arguments converted during string formatting')
  return result + template.slice(last)
}
