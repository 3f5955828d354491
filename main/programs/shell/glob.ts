import { characterClasses } from '../lib/posix-pattern.ts'
import { MeteredRegExp } from '../lib/regexp/metered-regexp.ts'

/**
 * Converts a shell pattern (`*`, `?`, `[…]` and backslash escapes) to a regular expression. With `greedy` false, `*`
 * matches as little as possible, for ${x#pattern}.
 */
export function globPattern(pattern: string, greedy = true): string {
  let result = ''
  for (let index = 0; index < pattern.length; index++) {
    const char = pattern[index]!
    if (char === '*') result += greedy ? '[\\s\\S]*' : '[\\s\\S]*?'
    else if (char === '?') result += '[\\s\\S]'
    else if (char === '\\' && index + 1 < pattern.length) result += escapeRegExp(pattern[++index]!)
    else if (char === '[') {
      const end = bracketEnd(pattern, index)
      if (end < 0) result += '\\['
      else {
        let inner = pattern.slice(index + 1, end)
        if (inner.startsWith('!') || inner.startsWith('^')) inner = `^${inner.slice(1)}`
        inner = inner
          .replace(/\[:(\w+):\]/g, (_, name: string) => characterClasses[name] ?? '')
          .replace(/\\(?![\w\\\]-])/g, '\\\\')
          .replace(/\[/g, '\\[')
        result += `[${inner.startsWith('^]') ? `^\\]${inner.slice(2)}` : inner.startsWith(']') ? `\\]${inner.slice(1)}` : inner}]`
        index = end
      }
    } else result += escapeRegExp(char)
  }
  return result
}

function bracketEnd(pattern: string, start: number): number {
  let index = start + 1
  if (pattern[index] === '!' || pattern[index] === '^') index++
  if (pattern[index] === ']') index++
  for (; index < pattern.length; index++) {
    if (pattern.startsWith('[:', index)) {
      const close = pattern.indexOf(':]', index)
      if (close > 0) {
        index = close + 1
        continue
      }
    }
    if (pattern[index] === ']') return index
  }
  return -1
}

export function escapeRegExp(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&')
}

export function matchGlob(pattern: string, text: string): boolean {
  try {
    return new MeteredRegExp(`^${globPattern(pattern)}$`).test(text)
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    return pattern === text
  }
}

/** Whether a pattern contains an unescaped `*`, `?` or `[`. */
export function isGlob(pattern: string): boolean {
  return /(?:^|[^\\])(?:\\\\)*[*?[]/.test(pattern)
}
