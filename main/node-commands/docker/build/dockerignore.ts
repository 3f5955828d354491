import { globMatcher } from '../../../cli/helm/glob.ts'

/** Like Go's `filepath.Match`, with `**`. Braces are ordinary characters. */
export function pathMatcher(pattern: string): (path: string) => boolean {
  return globMatcher(pattern.replace(/[{}]/g, '\\$&').replaceAll('**/', '{**/,}'))
}

export interface IgnoreRules {
  /** The last rule that matches the path or one of its parents decides. */
  ignores(path: string): boolean
  /** Whether there are `!` patterns, which can re-include files inside an ignored directory. */
  readonly hasExceptions: boolean
}

export function parseDockerignore(text: string): IgnoreRules {
  const rules = text
    .split(/[\r\n]/)
    .filter((line) => !line.startsWith('#') && line.trim() !== '')
    .map((line) => {
      const keeps = line.trim().startsWith('!')
      const names = line.trim().slice(Number(keeps)).trim().split('/')
      return { keeps, matches: pathMatcher(names.filter((name) => name !== '' && name !== '.').join('/')) }
    })
  return {
    hasExceptions: rules.some(({ keeps }) => keeps),
    ignores(path) {
      const paths = path.split('/').map((_, index, names) => names.slice(0, index + 1).join('/'))
      return rules.findLast(({ matches }) => paths.some(matches))?.keeps === false
    },
  }
}
