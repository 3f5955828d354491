import { MeteredRegExp } from '../../lib/regexp/metered-regexp.ts'
import { configError, type Directive } from './config.ts'
import { refusal } from './support.ts'

const unitMs: Readonly<Record<string, number>> = {
  ms: 1,
  '': 1e3,
  s: 1e3,
  m: 6e4,
  h: 36e5,
  d: 864e5,
  w: 6048e5,
  M: 2592e6,
  y: 31_536e6,
}

/** Parses `5`, `500ms` or `1m30s` into milliseconds. */
export function timeMs(text: string): number | undefined {
  if (!/^(?:\d+(?:ms|[smhdwMy]) ?)*\d*$/.test(text) || text === '') return undefined
  return [...text.matchAll(/(\d+)(ms|[smhdwMy]?)/g)].reduce((sum, [, n, unit]) => sum + Number(n) * unitMs[unit!]!, 0)
}

/** Parses `100`, `8k` or `1m` into bytes. */
export function sizeBytes(text: string): number | undefined {
  const [, count, unit = ''] = /^(\d+)([kmg]?)$/i.exec(text) ?? []
  return count === undefined ? undefined : Number(count) * 1024 ** ['', 'k', 'm', 'g'].indexOf(unit.toLowerCase())
}

/** PCRE syntax that JavaScript lacks or reads differently. */
const pcreOnly = /\(\?[>|#R&]|\(\?-?[imsx]+[:)]|\(\*|\[:\w+:\]|\\[hHGKQRXpPZ]|(?<!\\)[*+?}]\+/
const patterns = new WeakMap<Directive, Map<string, RegExp>>()

/** Compiles a regular expression of a directive, once. Throws ConfigError or NotSimulatedError. */
export function patternOf(directive: Directive, source: string, ignoreCase = false): RegExp {
  const own = patterns.get(directive) ?? new Map<string, RegExp>()
  const known = own.get(source)
  if (known) return known
  const plain = source.replace(/^\(\?i\)/, '')
  const construct = pcreOnly.exec(plain)?.[0]
  if (construct) throw refusal(`regular expression syntax "${construct}"`, directive)
  const translated = plain
    .replaceAll('(?P<', '(?<')
    .replace(/\\(.)/g, (whole, letter: string) => (letter === 'A' ? '^' : letter === 'z' ? '$' : whole))
  try {
    own.set(source, new MeteredRegExp(translated, ignoreCase || plain !== source ? 'i' : ''))
  } catch {
    throw configError(`pcre2_compile() failed: error in pattern "${source}"`, directive)
  }
  patterns.set(directive, own)
  return own.get(source)!
}
