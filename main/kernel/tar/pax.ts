import { decodeBytes } from '../byte-text.ts'
import type { RawHeader } from './header.ts'

const textKeys = new Map([
  ['path', 'name'],
  ['linkpath', 'target'],
  ['uname', 'user'],
  ['gname', 'group'],
])
const integerKeys = new Set(['size', 'uid', 'gid'])
const newline = 0x0a

/**
 * Parses a PAX extended header, whose records are `LENGTH KEY=VALUE\n`, into the fields that it overrides. Undefined if
 * it is malformed.
 */
export function decodePax(bytes: Uint8Array): Partial<RawHeader> | undefined {
  const fields: Record<string, string | number> = {}
  for (let at = 0, length; at < bytes.length; at += length) {
    length = Number(/^\d+(?= )/.exec(decodeBytes(bytes.subarray(at, at + 20)))?.[0])
    if (!(length > 0) || bytes[at + length - 1] !== newline) return undefined
    const [, key, value] = /^\d+ ([^=]+)=(.*)\n$/s.exec(decodeBytes(bytes.subarray(at, at + length))) ?? []
    if (key === undefined) return undefined
    // An empty value leaves the header's own field in force.
    if (!value) continue
    const textField = textKeys.get(key)
    if (textField) {
      if (value.includes('\0')) return undefined
      fields[textField] = value
    } else if (integerKeys.has(key)) {
      if (!/^\d+$/.test(value) || !Number.isSafeInteger(Number(value))) return undefined
      fields[key] = Number(value)
    } else if (key === 'mtime') {
      const [, seconds, fraction = ''] = /^(-?\d+)(?:\.(\d*))?$/.exec(value) ?? []
      if (seconds === undefined) return undefined
      fields['modifiedMs'] = Number(seconds + fraction.padEnd(3, '0').slice(0, 3))
    }
  }
  return fields
}
