/** Formats values like Go's fmt, for messages that clients see. */

/** `%q` of a string: strconv.Quote. */
export function quote(text: string): string {
  let out = '"'
  for (const character of text) {
    const code = character.codePointAt(0) as number
    if (character === '"' || character === '\\') out += `\\${character}`
    else if (code === 7) out += '\\a'
    else if (code === 8) out += '\\b'
    else if (code === 12) out += '\\f'
    else if (code === 10) out += '\\n'
    else if (code === 13) out += '\\r'
    else if (code === 9) out += '\\t'
    else if (code === 11) out += '\\v'
    else if (code < 32 || code === 127) out += `\\x${code.toString(16).padStart(2, '0')}`
    else if (
      (code >= 0x80 && code < 0xa0) ||
      code === 0xad ||
      (code >= 0x2028 && code <= 0x2029) ||
      (code >= 0xd800 && code < 0xe000) ||
      code === 0xfeff
    )
      out += `\\u${code.toString(16).padStart(4, '0')}`
    else out += character
  }
  return out + '"'
}

/** `%v` of a list of strings: `[a b]`. */
export function listText(items: readonly unknown[]): string {
  return `[${items.map(String).join(' ')}]`
}

/** Marshals like encoding/json: compact, with `<`, `>` and `&` escaped. */
export function goJson(value: unknown): string {
  return escapeHtml(JSON.stringify(value))
}

/** Applies encoding/json's HTML-safe escaping. */
export function escapeHtml(json: string): string {
  return json.replace(/[<>&\u2028\u2029]/g, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

/** `%v` of a map of strings, sorted by key: `map[a:1 b:2]`. */
export function mapText(map: { readonly [key: string]: unknown }): string {
  return `map[${Object.keys(map)
    .sort(compareBytes)
    .map((key) => `${key}:${String(map[key])}`)
    .join(' ')}]`
}

/** A map with its keys in the order in which Go writes them. */
export function sortedMap<T>(map: Readonly<Record<string, T>>): Record<string, T> {
  return Object.fromEntries(
    Object.keys(map)
      .sort(compareBytes)
      .map((key) => [key, map[key] as T]),
  )
}

/** Orders strings as Go does (by UTF-8 bytes, which is code point order). */
export function compareBytes(a: string, b: string): number {
  if (a === b) return 0
  const length = Math.min(a.length, b.length)
  for (let i = 0; i < length; i++) {
    const x = a.charCodeAt(i)
    const y = b.charCodeAt(i)
    if (x === y) continue
    // Surrogates encode code points above all other code units.
    const xHigh = x >= 0xd800 && x < 0xe000
    const yHigh = y >= 0xd800 && y < 0xe000
    if (xHigh !== yHigh) return xHigh ? 1 : -1
    return x < y ? -1 : 1
  }
  return a.length < b.length ? -1 : 1
}

const encoder = new TextEncoder()

/** len(string): UTF-8 bytes. */
export function byteLength(text: string): number {
  return /[\u0080-\uffff]/.test(text) ? encoder.encode(text).length : text.length
}

/** Joins messages like utilerrors.Aggregate: deduplicated, and in brackets if there are several. */
export function aggregateText(messages: readonly string[]): string {
  const unique = [...new Set(messages)]
  return unique.length === 1 ? (unique[0] as string) : `[${unique.join(', ')}]`
}
