import type { ReplacementPart } from './syntax.ts'

/** Parses the right side of `s`. BusyBox has no case conversions. */
export function parseReplacement(text: string, convertsCase: boolean): ReplacementPart[] {
  return Array.from(text.matchAll(/\\(.)|&|[^\\&]+|\\/gs), ([whole, escaped]) => {
    if (escaped === undefined) return whole === '&' ? 0 : whole
    if (/\d/.test(escaped)) return Number(escaped)
    return convertsCase && /[ULEul]/.test(escaped) ? { conversion: escaped } : escaped
  })
}

export function expandReplacement(parts: readonly ReplacementPart[], found: RegExpExecArray): string {
  let result = ''
  let lasting = 'E'
  let once = 'E'
  for (const part of parts) {
    if (typeof part === 'object') {
      if (part.conversion >= 'a') once = part.conversion.toUpperCase()
      else [lasting, once] = [part.conversion, 'E']
      continue
    }
    const text = converted(typeof part === 'number' ? (found[part] ?? '') : part, lasting)
    result += once === 'E' ? text : text.replace(/^./su, (first) => converted(first, once))
    if (text !== '') once = 'E'
  }
  return result
}

function converted(text: string, conversion: string): string {
  if (conversion === 'E') return text
  // C converts one character to one, so ß stays.
  return text.replace(/\p{L}/gu, (letter) => {
    const other = conversion === 'U' ? letter.toUpperCase() : letter.toLowerCase()
    return other.length === letter.length ? other : letter
  })
}
