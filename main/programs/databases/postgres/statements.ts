/**
 * Splits input into statements at semicolons outside quotes, comments and parentheses. `rest` is the unfinished
 * statement, and `opened` is its unclosed delimiter (`'`, `"`, `$`, `*` or `(`), as psql's prompt shows it.
 */
export function statementsOf(script: string): {
  readonly statements: readonly string[]
  readonly rest: string
  readonly opened: string
} {
  const statements: string[] = []
  const token = /--[^\n]*|\/\*|e?'|"|\$(?:[a-z_][\w]*)?\$|[();]|[a-z_0-9$]+/giy
  let start = 0
  let depth = 0
  let at = 0
  let opened = ''
  while (at < script.length) {
    token.lastIndex = at
    const found = token.exec(script)?.[0]
    if (found === undefined) {
      at++
      continue
    }
    at += found.length
    if (found === '(') depth++
    else if (found === ')') depth = Math.max(0, depth - 1)
    else if (found === ';' && depth === 0) {
      statements.push(script.slice(start, at - 1).trim())
      start = at
    } else if (
      found === '/*' ||
      found === '"' ||
      found.endsWith("'") ||
      (found.startsWith('$') && found.endsWith('$') && found.length > 1)
    ) {
      const end = endOf(script, at, found)
      if (end === undefined) {
        opened = found === '/*' ? '*' : found.endsWith("'") ? "'" : found[0]!
        break
      }
      at = end
    }
  }
  const rest = script.slice(start).replace(/^(?:\s|--[^\n]*(?:\n|$))+/, '')
  return {
    statements: statements.filter((each) => each.replace(/--[^\n]*/g, '').trim() !== ''),
    rest,
    opened: opened || (depth > 0 ? '(' : ''),
  }
}

/** Returns the index after the quoted string or comment started by `opening`, or undefined if it is unterminated. */
function endOf(script: string, from: number, opening: string): number | undefined {
  const closing = opening === '/*' ? '*/' : opening.toLowerCase() === "e'" ? "'" : opening
  for (let at = from; at < script.length; at++) {
    if (script[at] === '\\' && opening.toLowerCase() === "e'") at++
    else if (script.startsWith(closing, at)) return at + closing.length
  }
  return undefined
}
