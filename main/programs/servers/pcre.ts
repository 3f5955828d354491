import { MeteredRegExp } from '../lib/regexp/metered-regexp.ts'

/** PCRE syntax that JavaScript lacks or reads differently. */
const pcreOnly = /\(\?[>|#R&]|\(\?-?[imsx]+[:)]|\(\*|\[:\w+:\]|\\[hHGKQRXpPZ]|(?<!\\)[*+?}]\+/

/** Compiles a web server's regular expression, or returns the syntax that is not simulated. Throws if it is invalid. */
export function compilePcre(source: string, ignoreCase = false): RegExp | string {
  const plain = source.replace(/^\(\?i\)/, '')
  const translated = plain
    .replaceAll('(?P<', '(?<')
    .replace(/\\(.)/g, (whole, letter: string) => (letter === 'A' ? '^' : letter === 'z' ? '$' : whole))
  return pcreOnly.exec(plain)?.[0] ?? new MeteredRegExp(translated, ignoreCase || plain !== source ? 'i' : '')
}
