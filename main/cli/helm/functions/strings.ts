import { RE2JS } from 're2js'
import { quote } from '../../../api/machinery/go-text.ts'
import { decodeBytes, encodeBytes } from '../../../kernel/byte-text.ts'
import { checkSize, fn, textOf, withMust, type Functions } from './define.ts'

const present = (values: readonly unknown[]): string[] => values.filter((value) => value !== null).map(textOf)
export const textsOf = (value: unknown): string[] => present(Array.isArray(value) ? value : [value])
const numbered = (parts: readonly string[]): object => Object.fromEntries(parts.map((part, at) => [`_${at}`, part]))
const title = (text: string): string => text.replace(/(?<![\p{L}\p{N}_])\p{Ll}/gu, (letter) => letter.toUpperCase())

/** Sprig reads each byte as a Latin-1 character, so `é` gives `Ã`. */
function initials(text: string): string {
  const latin1 = Array.from(encodeBytes(text), (byte) => String.fromCharCode(byte)).join('')
  return latin1
    .split(/[\s\u0085]+/)
    .map((word) => word.slice(0, 1))
    .join('')
}

/** Go indexes strings by byte. */
const byteSlice = (text: string, start: number, end?: number): string =>
  decodeBytes(encodeBytes(text).subarray(start, end))

/** Drops one separator between words. A word that starts with several capitals keeps only the first. */
const camelCase = (text: string): string =>
  text.replace(
    /([\s_-]*)(?:(\p{Lu})(\p{Lu}*)|([^\s_-]))([^\s_-]*)|[\s_-]+/gu,
    (whole, ...parts: (string | undefined)[]) => {
      const [gap, capital, capitals = '', letter = '', rest = '', offset] = parts
      if (gap === undefined) return whole
      return (offset ? gap.slice(0, -1) : gap) + (capital ?? letter.toUpperCase()) + capitals.toLowerCase() + rest
    },
  )

function indent(width: number, text: string): string {
  const lines = text.split('\n')
  checkSize(width * lines.length)
  const margin = ' '.repeat(width)
  return margin + lines.join(`\n${margin}`)
}

function replace(old: string, replacement: string, text: string): string {
  const parts = old === '' ? ['', ...text, ''] : text.split(old)
  checkSize(parts.length * replacement.length)
  return parts.join(replacement)
}

function trimAll(characters: string, text: string): string {
  let [from, to] = [0, text.length]
  while (from < to && characters.includes(text[from]!)) from++
  while (to > from && characters.includes(text[to - 1]!)) to--
  return text.slice(from, to)
}

function splitN(separator: string, count: number, text: string): string[] {
  const parts = text.split(separator)
  if (count < 0 || parts.length <= count) return parts
  return count === 0 ? [] : [...parts.slice(0, count - 1), parts.slice(count - 1).join(separator)]
}

function separated(text: string, separator: string): string {
  const words = text.replace(/(\p{Ll})(\p{Lu})|(\p{Lu})(\p{Lu}\p{Ll})|(\p{N})(\p{Lu})/gu, '$1$3$5 $2$4$6')
  return words
    .replace(/(\p{L})(\p{N}+)(?=\p{Ll})/gu, '$1 $2')
    .replace(/[\s_-]/g, separator)
    .toLowerCase()
}

function wrap(width: number, lineBreak: string, text: string, breaksWords: boolean): string {
  const lines: string[] = []
  let at = 0
  width = Math.max(1, width)
  while (text.length - at > width) {
    if (text[at] === ' ') at++
    else {
      let end = text.lastIndexOf(' ', at + width)
      if (end < at) end = breaksWords ? at + width : text.indexOf(' ', at + width)
      if (end < 0) break
      lines.push(text.slice(at, end))
      at = end + Number(text[end] === ' ')
    }
  }
  return [...lines, text.slice(at)].join(lineBreak)
}

export function cleanPath(path: string): string {
  const parts: string[] = []
  for (const part of path.split('/')) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop()
    else if (part !== '' && part !== '.' && !(part === '..' && path.startsWith('/'))) parts.push(part)
  }
  return (path.startsWith('/') ? '/' : '') + parts.join('/') || '.'
}

export const baseName = (path: string): string => (path === '' ? '.' : (/[^/]+(?=\/*$)/.exec(path)?.[0] ?? '/'))

interface Match {
  readonly start: number
  readonly end: number
  readonly group: (name: string) => string
}

function regexFunctions(): Functions {
  const compiled = new Map<string, RE2JS>()
  const compile = (pattern: string): RE2JS =>
    compiled.get(pattern) ?? compiled.set(pattern, RE2JS.compile(pattern)).get(pattern)!
  function* matches(pattern: string, text: string): Generator<Match> {
    const expression = compile(pattern)
    const matcher = expression.matcher(text)
    const group = (name: string): string => {
      const number = /^\d+$/.test(name) ? Number(name) : (expression.namedGroups()[name] as number | undefined)
      return typeof number === 'number' && number <= matcher.groupCount() ? (matcher.group(number) ?? '') : ''
    }
    // Go skips an empty match right after another match.
    for (let previous = -1; matcher.find(); previous = matcher.end())
      if (matcher.end() > previous) yield { start: matcher.start(), end: matcher.end(), group }
  }
  const replaceAll = (pattern: string, text: string, replacement: (match: Match) => string): string => {
    let [result, at] = ['', 0]
    for (const match of matches(pattern, text)) {
      result += text.slice(at, match.start) + replacement(match)
      checkSize(result.length)
      at = match.end
    }
    return result + text.slice(at)
  }
  const all = (pattern: string, text: string, count: number): Match[] =>
    [...matches(pattern, text)].slice(0, count < 0 ? undefined : count)
  const functions: Functions = {
    regexMatch: fn('ss', (pattern, text) => compile(pattern).matcher(text).find()),
    regexFind: fn(
      'ss',
      (pattern, text) => all(pattern, text, 1).map(({ start, end }) => text.slice(start, end))[0] ?? '',
    ),
    regexFindAll: fn('ssi', (pattern, text, count) =>
      all(pattern, text, count).map(({ start, end }) => text.slice(start, end)),
    ),
    regexReplaceAll: fn('sss', (pattern, text, template) =>
      replaceAll(pattern, text, ({ group }) =>
        template.replace(/\$(?:\$|\{(\w+)\}|(\w+))/g, (_, braced?: string, bare?: string) =>
          (braced ?? bare) ? group((braced ?? bare)!) : '$',
        ),
      ),
    ),
    regexReplaceAllLiteral: fn('sss', (pattern, text, literal) => replaceAll(pattern, text, () => literal)),
    regexSplit: fn('ssi', (pattern, text, count) => {
      if (count === 0 || text === '') return count === 0 || pattern === '' ? [] : ['']
      const cuts = all(pattern, text, -1)
        .filter(({ start, end }) => end > 0 && start < text.length)
        .slice(0, count < 0 ? undefined : count - 1)
      return [...cuts, { start: text.length }].map(({ start }, at) => text.slice(cuts[at - 1]?.end ?? 0, start))
    }),
  }
  const regexMatch = fn('ss', (pattern, text) => {
    try {
      return compile(pattern).matcher(text).find()
    } catch {
      // Only mustRegexMatch reports an invalid pattern.
      return false
    }
  })
  return { ...withMust(functions, Object.keys(functions).join(' ')), regexMatch }
}

export function stringFunctions(): Functions {
  const paths: Functions = {
    base: fn('s', baseName),
    dir: fn('s', (path) => cleanPath(path.slice(0, path.lastIndexOf('/') + 1))),
    clean: fn('s', cleanPath),
    ext: fn('s', (path) => /\.[^./]*$/.exec(path)?.[0] ?? ''),
    isAbs: fn('s', (path) => path.startsWith('/')),
  }
  return {
    ...regexFunctions(),
    ...paths,
    ...Object.fromEntries(Object.entries(paths).map(([name, each]) => [`os${title(name)}`, each])),
    regexQuoteMeta: fn('s', (text) => text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')),
    abbrev: fn('is', (width, text) =>
      width < 4 || encodeBytes(text).length <= width ? text : `${byteSlice(text, 0, width - 3)}...`,
    ),
    camelcase: fn('s', camelCase),
    cat: fn('a*', (...values) => present(values).join(' ')),
    contains: fn('ss', (part, text) => text.includes(part)),
    hasPrefix: fn('ss', (part, text) => text.startsWith(part)),
    hasSuffix: fn('ss', (part, text) => text.endsWith(part)),
    indent: fn('is', indent),
    initials: fn('s', initials),
    join: fn('sa', (separator, list) => textsOf(list).join(separator)),
    kebabcase: fn('s', (text) => separated(text, '-')),
    lower: fn('s', (text) => text.toLowerCase()),
    nindent: fn('is', (width, text) => `\n${indent(width, text)}`),
    nospace: fn('s', (text) => text.replace(/\s/g, '')),
    plural: fn('ssi', (one, many, count) => (count === 1 ? one : many)),
    quote: fn('a*', (...values) => present(values).map(quote).join(' ')),
    repeat: fn('is', (count, text) => (checkSize(count * text.length), text.repeat(count))),
    replace: fn('sss', replace),
    snakecase: fn('s', (text) => separated(text, '_')),
    sortAlpha: fn('a', (list) => textsOf(list).sort()),
    split: fn('ss', (separator, text) => numbered(text.split(separator))),
    splitList: fn('ss', (separator, text) => text.split(separator)),
    splitn: fn('sis', (separator, count, text) => numbered(splitN(separator, count, text))),
    squote: fn('a*', (...values) =>
      present(values)
        .map((text) => `'${text}'`)
        .join(' '),
    ),
    substr: fn('iis', (start, end, text) => byteSlice(text, Math.max(0, start), end < 0 ? undefined : end)),
    swapcase: fn('s', (text) =>
      text.replace(/\p{L}/gu, (it) => (it === it.toLowerCase() ? it.toUpperCase() : it.toLowerCase())),
    ),
    title: fn('s', title),
    toString: fn('a', textOf),
    toStrings: fn('a', textsOf),
    trim: fn('s', (text) => text.trim()),
    trimAll: fn('ss', trimAll),
    trimall: fn('ss', trimAll),
    trimPrefix: fn('ss', (part, text) => (text.startsWith(part) ? text.slice(part.length) : text)),
    trimSuffix: fn('ss', (part, text) => (text.endsWith(part) ? text.slice(0, text.length - part.length) : text)),
    trunc: fn('is', (count, text) => (count < 0 ? byteSlice(text, count) : byteSlice(text, 0, count))),
    untitle: fn('s', (text) => text.replace(/(?<!\S)\S/gu, (letter) => letter.toLowerCase())),
    upper: fn('s', (text) => text.toUpperCase()),
    wrap: fn('is', (width, text) => wrap(width, '\n', text, false)),
    wrapWith: fn('iss', (width, lineBreak, text) => wrap(width, lineBreak, text, true)),
  }
}
