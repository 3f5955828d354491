import { spend } from '../../node/runtime/processes/budget/operation.ts'

/** Whether the whole text matches a pattern in which `*` and `?` are wildcards. */
export function matchesWildcard(text: string, pattern: string): boolean {
  if (!/[*?]/.test(pattern)) return text === pattern
  spend((text.length * pattern.length) / 1e6)
  let [at, position, star, resume] = [0, 0, -1, 0]
  while (at < text.length) {
    if (pattern[position] === '*') [star, resume] = [++position, at]
    else if (pattern[position] === '?' || pattern[position] === text[at]) [at, position] = [at + 1, position + 1]
    else if (star >= 0) [at, position] = [++resume, star]
    else return false
  }
  return /^\**$/.test(pattern.slice(position))
}
