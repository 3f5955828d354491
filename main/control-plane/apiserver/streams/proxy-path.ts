const encoder = new TextEncoder()
/** Go's net/url leaves these unescaped in a path. */
const plain = /[\w.~$&+,/:;=@-]/

/**
 * The path that a backend receives for the part of a URL after `/proxy`. Upstream decodes it, cleans it and encodes it
 * again, so `%2F` separates segments.
 */
export function backendPath(rest: string): string {
  const path = rest.replace(/%([\da-f]{2})|[^]/giu, (text, hex: string | undefined) =>
    (hex === undefined ? [...encoder.encode(text)] : [parseInt(hex, 16)]).map(encodeByte).join(''),
  )
  const segments: string[] = []
  for (const segment of path.split('/')) {
    if (segment === '..') segments.pop()
    else if (segment !== '' && segment !== '.') segments.push(segment)
  }
  return `/${segments.join('/')}${segments.length > 0 && path.endsWith('/') ? '/' : ''}`
}

function encodeByte(byte: number): string {
  const character = String.fromCharCode(byte)
  return plain.test(character) ? character : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`
}
