/** As Traefik and Envoy: decodes unreserved characters, resolves `.` and `..`, and merges slashes. */
export function cleanPath(path: string): string {
  if (!/%|\/[/.]/.test(path)) return path
  const decoded = path.replace(/%([\da-f]{2})/gi, (escape, hex: string) => {
    const character = String.fromCharCode(parseInt(hex, 16))
    return /[\w.~-]/.test(character) ? character : escape
  })
  const parts: string[] = []
  for (const part of decoded.split('/')) {
    if (part === '..') parts.pop()
    else if (part !== '' && part !== '.') parts.push(part)
  }
  return `/${parts.join('/')}${decoded.endsWith('/') && parts.length > 0 ? '/' : ''}`
}
