import type { TemplateFunction } from '../../../api/machinery/go-template/functions.ts'
import { absent, isMap, methodsKey, stringKey, typeText, valueText } from '../../../api/machinery/go-template/values.ts'
import type { Values } from '../values.ts'

export type Functions = Record<string, TemplateFunction>

/** A longer text or list fails the rendering. */
const textLengthMax = 32 * 2 ** 20
const listLengthMax = 1_000_000

/**
 * The parameter types of a signature string: string, int, bool, map, list, any. A final `*` makes the last one
 * variadic.
 */
interface Types {
  s: string
  i: number
  b: boolean
  m: Values
  l: unknown[]
  a: unknown
}
type Parameters<S extends string> = S extends `${infer T extends keyof Types}*`
  ? Types[T][]
  : S extends `${infer T extends keyof Types}${infer Rest}`
    ? [Types[T], ...Parameters<Rest>]
    : []

export function checkSize(characters: number, items = 0): void {
  if (characters > textLengthMax || items > listLengthMax)
    throw new Error(`Orrery limits a value to ${textLengthMax / 2 ** 20} MiB and ${listLengthMax} items`)
}

function argument(type: string, value: unknown): unknown {
  const wrong = (expected: string): never => {
    throw new Error(
      `wrong type for value; expected ${expected}; got ${value === null ? 'interface {}' : typeText(value)}`,
    )
  }
  if (type === 's') return typeof value === 'string' ? value : wrong('string')
  if (type === 'i') return typeof value === 'bigint' ? Number(value) : wrong('int')
  if (type === 'b') return typeof value === 'boolean' ? value : wrong('bool')
  if (type === 'm') return isMap(value) ? value : value === null ? {} : wrong('map[string]interface {}')
  if (type === 'l') return Array.isArray(value) ? value : wrong('a list')
  return value
}

export function fn<const S extends string>(
  signature: S,
  call: (...values: Parameters<S>) => unknown,
): TemplateFunction {
  const types = signature.replace('*', '')
  const repeats = types !== signature
  return {
    least: types.length - Number(repeats),
    most: repeats ? Infinity : types.length,
    texts: [...types].flatMap((type, at) => (type === 's' ? [at] : [])),
    call(...values) {
      const typed = values.map((value, at) => argument(types[at] ?? types.at(-1)!, value === absent ? null : value))
      const result = call(...(typed as Parameters<S>))
      if (typeof result === 'string') checkSize(result.length)
      else if (Array.isArray(result)) checkSize(0, result.length)
      return result
    },
  }
}

/** Attaches methods and an optional `String()` to a list or map, so that templates can use it as a Go value. */
export function withMethods<T extends object>(value: T, methods: Functions, text?: string): T {
  const all = text === undefined ? methods : { String: fn('', () => text), ...methods }
  return Object.defineProperties(value, {
    [methodsKey]: { value: new Map(Object.entries(all)) },
    [stringKey]: { value: text },
  })
}

export const textOf = (value: unknown): string => (typeof value === 'string' ? value : valueText(value))

/** Adds a `mustName` alias for each name. Unlike in Sprig, both variants fail in the same way. */
export function withMust(functions: Functions, names: string): Functions {
  const pairs = names.split(/\s+/).map((name) => [`must${name[0]!.toUpperCase()}${name.slice(1)}`, functions[name]!])
  return { ...functions, ...(Object.fromEntries(pairs) as Functions) }
}
