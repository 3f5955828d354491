import { RE2JS } from 're2js'

/** `*` and `?` stay within a directory, `**` does not; `{a,b}` and `[a-z]` choose. A malformed pattern matches nothing. */
export function globMatcher(pattern: string): (path: string) => boolean {
  let depth = 0
  const source = pattern.replace(/\*\*|\[!?[^\]]+\]|\\?./gs, (token) => {
    if (token.startsWith('[') && token.length > 1) return token.replace(/^\[!/, '[^')
    depth += Number(token === '{') - Number(token === '}')
    const special = { '**': '.*', '*': '[^/]*', '?': '[^/]', '{': '(?:', '}': ')', ',': depth > 0 ? '|' : ',' }[token]
    return special ?? token.at(-1)!.replace(/[^\w\s/\P{ASCII}]/u, '\\$&')
  })
  try {
    const expression = RE2JS.compile(source)
    return (path) => expression.matches(path)
  } catch {
    return () => false
  }
}
