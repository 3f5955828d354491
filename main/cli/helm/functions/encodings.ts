import { parse as parseToml } from 'smol-toml'
import { encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import { parseJson } from '../../../api/machinery/codec/json.ts'
import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import { isMap, sortedKeys } from '../../../api/machinery/go-template/values.ts'
import { base64Bytes } from '../../../api/machinery/x509/pem.ts'
import { decodeBytes, encodeBytes } from '../../../kernel/byte-text.ts'
import { deepCopy, parseValues, toJson, toPrettyYaml, toYaml, type Values } from '../values.ts'
import { fn, textOf, withMust, type Functions } from './define.ts'

const base32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'

/** The `from*` decoding functions return a parse error in their result instead of throwing. */
function orError(read: () => unknown, asList: boolean, prefix = ''): unknown {
  try {
    const value = read() ?? (asList ? [] : {})
    if (asList ? Array.isArray(value) : isMap(value)) return value
    const type = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value
    throw new Error(
      `${prefix}json: cannot unmarshal ${type} into Go value of type ${asList ? '[]' : 'map[string]'}interface {}`,
    )
  } catch (error) {
    return asList ? [(error as Error).message] : { Error: (error as Error).message }
  }
}

function toToml(map: Values, path: readonly string[] = []): string {
  const name = (key: string): string => (/^[\w-]+$/.test(key) ? key : JSON.stringify(key))
  const inline = (value: unknown): string => {
    if (Array.isArray(value)) return `[${value.map(inline).join(', ')}]`
    if (isMap(value))
      return `{${sortedKeys(value)
        .map((key) => `${name(key)} = ${inline(value[key])}`)
        .join(', ')}}`
    if (typeof value === 'number')
      return Number.isInteger(value) && Math.abs(value) < 1e6 ? value.toFixed(1) : textOf(value)
    return typeof value === 'string' ? JSON.stringify(value) : String(value)
  }
  const isTable = (value: unknown): boolean =>
    isMap(value) || (Array.isArray(value) && value.length > 0 && value.every(isMap))
  const keys = sortedKeys(map).filter((key) => map[key] !== null)
  const margin = '  '.repeat(path.length)
  let text = keys
    .filter((key) => !isTable(map[key]))
    .map((key) => `${margin}${name(key)} = ${inline(map[key])}\n`)
    .join('')
  for (const key of keys.filter((each) => isTable(map[each]))) {
    const value = map[key]
    const inner = [...path, name(key)]
    for (const table of Array.isArray(value) ? value : [value]) {
      const gap = (path.length === 0 ? text !== '' : Array.isArray(value)) ? '\n' : ''
      const header = Array.isArray(value) ? `[[${inner.join('.')}]]` : `[${inner.join('.')}]`
      text += `${gap}${margin}${header}\n${toToml(table as Values, inner)}`
    }
  }
  return text
}

/** The offset that Go reports for malformed base64. */
function base64Problem(text: string): number {
  const end = text.search(/[^A-Za-z\d+/\r\n]|$/)
  const filled = text.slice(0, end).replace(/[\r\n]/g, '').length % 4
  if (end === text.length) return end - filled
  if (text[end] !== '=' || filled < 2) return end
  return filled === 3 || end + 1 === text.length ? end + 1 : text[end + 1] === '=' ? end + 2 : end
}

/** The offset that Go reports for malformed base32, or -1. */
function base32Problem(text: string): number {
  const end = text.search(/[^A-Z2-7]|$/)
  const filled = end % 8
  if (end === text.length) return filled === 0 ? -1 : end - filled
  if (text[end] !== '=' || filled < 2 || text.length - end > 8) return end
  const padding = text.slice(end, end + 8 - filled)
  if (padding.length < 8 - filled) return text.length
  if (/[^=]/.test(padding)) return end + padding.search(/[^=]/) - 1
  return filled === 3 || filled === 6 ? end : -1
}

const groups = (bits: string, size: number): string[] => bits.match(new RegExp(`.{1,${size}}`, 'g')) ?? []

export function encodingFunctions(): Functions {
  const functions: Functions = {
    b64enc: fn('s', (text) => encodeBase64(encodeBytes(text))),
    b64dec: fn('s', (text) => {
      const bytes = base64Bytes(text.replace(/[\r\n]/g, ''))
      return bytes ? decodeBytes(bytes) : `illegal base64 data at input byte ${base64Problem(text)}`
    }),
    b32enc: fn('s', (text) => {
      const bits = Array.from(encodeBytes(text), (byte) => byte.toString(2).padStart(8, '0')).join('')
      const letters = groups(bits, 5).map((group) => base32[parseInt(group.padEnd(5, '0'), 2)])
      return letters.join('').padEnd(Math.ceil(letters.length / 8) * 8, '=')
    }),
    b32dec: fn('s', (lines) => {
      const text = lines.replace(/[\r\n]/g, '')
      const wrong = base32Problem(text)
      if (wrong >= 0) return `illegal base32 data at input byte ${wrong}`
      const bits = Array.from(text.split('=')[0]!, (letter) => base32.indexOf(letter).toString(2).padStart(5, '0'))
      const bytes = groups(bits.join(''), 8).filter((group) => group.length === 8)
      return decodeBytes(Uint8Array.from(bytes, (group) => parseInt(group, 2)))
    }),
    fromJson: fn('s', (text) => orError(() => parseJson(text), false)),
    fromJsonArray: fn('s', (text) => orError(() => parseJson(text), true)),
    fromToml: fn('s', (text) => orError(() => deepCopy(parseToml(text, { integersAsBigInt: true })), false)),
    fromYaml: fn('s', (text) => orError(() => parseValues(text), false)),
    fromYamlArray: fn('s', (text) =>
      orError(() => parseYaml(text, 'last wins'), true, 'error unmarshaling JSON: while decoding JSON: '),
    ),
    mustFromJson: fn('s', (text) => parseJson(text)),
    toJson: fn('a', (value) => toJson(value)),
    toPrettyJson: fn('a', (value) => toJson(value, { indent: '  ' })),
    toRawJson: fn('a', (value) => toJson(value, { raw: true })),
    toToml: fn('m', (map) => toToml(deepCopy(map))),
    toYaml: fn('a', (value) => toYaml(value).replace(/\n$/, '')),
    toYamlPretty: fn('a', (value) => toPrettyYaml(value).replace(/\n$/, '')),
  }
  return withMust(functions, 'toJson toPrettyJson toRawJson toToml toYaml')
}
