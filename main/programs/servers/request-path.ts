/** Decodes percent-encoding, resolves `.` and `..`, and merges slashes. Returns undefined for a bad request. */
export function normalizedPath(path: string): string | undefined {
  if (/%(?![\da-f]{2})|%00/i.test(path)) return undefined
  const decoded = path.replace(/(?:%[\da-f]{2})+/gi, (run) =>
    new TextDecoder().decode(Uint8Array.from(run.slice(1).split('%'), (hex) => parseInt(hex, 16))),
  )
  const parts: string[] = []
  for (const part of decoded.split('/')) {
    if (part === '..') {
      if (parts.pop() === undefined) return undefined
    } else if (part !== '' && part !== '.') parts.push(part)
  }
  return `/${parts.join('/')}${/\/\.{0,2}$/.test(decoded) && parts.length > 0 ? '/' : ''}`
}
