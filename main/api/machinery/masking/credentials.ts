/** Masks the credentials that no Secret holds: by their place in a command, and by their look in any text. */
import { isCredential, isLiteral, looksRandom } from './credential-names.ts'
import {
  shifted,
  spansByPattern,
  spansInCookies,
  spansInHeader,
  spansInLogin,
  type Span,
} from './credential-patterns.ts'
import { mask } from './text-mask.ts'

type Find = (value: string) => Span[]

const whole: Find = (value) => (isLiteral(value) ? [[0, value.length]] : [])
const wholeIfRandom: Find = (value) => (looksRandom(value) ? whole(value) : [])
const login: Find = (value) => (value.includes(':') || looksRandom(value) ? whole(value) : [])
/** Without a `=`, it is the name of a file. */
const cookies: Find = (value) => (value.includes('=') ? spansInCookies(value) : [])

function header(line: string): Span[] {
  const [start, name = ''] = /^([\w-]+): */.exec(line) ?? []
  return start ? shifted(spansInHeader(name, line.slice(start.length)), start.length) : []
}

/** A body's parameters are those of a request, among which `key` and `session` are credentials too. */
const form: Find = (body) => shifted(spansByPattern(`?${body}`), -1)

/** Short flags mean something else in each program. `separate` is for a value in the next word. */
const flagRules: readonly (readonly [program: RegExp, flag: RegExp, find: Find, separate?: Find])[] = [
  [/^(?:curl|etcdctl)$/, /^(?:-[sSvkLfiIgG]*[uU]|--(?:proxy-)?user(?:=|$))/, login],
  [/^curl$/, /^(?:-[sSvkLfiIgG]*b|--cookie(?:=|$))/, cookies],
  [/^(?:curl|wget)$/, /^(?:-[sSvkLfiIgG]*[dF]|--(?:data[\w-]*|form|post-data|body-data|url-query)(?:=|$))/, form],
  [/^/, /^(?:-[sSvkLfiIgG]*H|--(?:proxy-)?header(?:=|$))/, header],
  // After a lone `-p`, these ask for the password, and the next word is a database.
  [/^(?:mysql|mariadb)/, /^-p/, whole, wholeIfRandom],
  [/^(?:mongo|sshpass$|login$)/, /^-p/, whole],
  [/^(?:redis|valkey)-cli$/, /^(?:-a|(?:auth|requirepass)$)/i, whole],
]

const clients = String.raw`curl|wget|etcdctl|mysql\w*|mariadb[\w-]*|mongo\w*|sshpass|login|(?:redis|valkey)-cli`
const client = new RegExp(`(?:^|/)(${clients})$`)

/** The client that each word belongs to, or ''. Up to `--`, such a name among kubectl's words is an object's. */
function programsOf(argv: readonly string[]): string[] {
  let program = ''
  let isKubectl = false
  return argv.map((word, index) => {
    if (word === '--') {
      isKubectl = false
      // The words after it can be the arguments of the image's own program.
      program = argv[index + 1]?.startsWith('-') ? (/\bcurl\b/.exec(argv.slice(0, index).join(' '))?.[0] ?? '') : ''
    } else if (program === '' && /(?:^|\/)(?:kubectl|k)$/.test(word)) isKubectl = true
    else if (!isKubectl && !/^(?:-h|--name|--host)$/.test(argv[index - 1] ?? '') && !/^(?:curl|wget)$/.test(program))
      program = (word.includes('://') ? undefined : client.exec(word)?.[1]) ?? program
    return program
  })
}

/** A word of a text keeps its quotes. */
function inValue(word: string, start: number, find: Find): Span[] {
  const isQuoted = /^(["']).*\1$/s.test(word.slice(start))
  return isQuoted ? shifted(find(word.slice(start + 1, -1)), start + 1) : shifted(find(word.slice(start)), start)
}

/** A word is one value, whatever spaces it has, unless it is a script or a list of settings. */
function assigned(word: string, previous: string): Span[] {
  const [start, name = ''] = /^(?:--[\w-]+=(?=[\w.-]+=[^=]))?([\w.-]+)=/.exec(word) ?? []
  if (!start || /^-\w*c$/.test(previous) || /; |&&| \| /.test(word)) return []
  return inValue(word, start.length, (rest) => {
    const value = rest.replace(/[&,; ][\w.-]+=.*/s, '')
    return isCredential(name, value) ? [[0, value.length]] : []
  })
}

function spansByPlace(word: string, previous: string, program: string): Span[] {
  const spans = assigned(word, previous)
  const isOperand = !word.startsWith('-')
  if (isOperand && /^--[\w-]+$/.test(previous) && isCredential(previous, word)) spans.push([0, word.length])
  for (const [programs, flag, find, separate = find] of flagRules) {
    if (!programs.test(program)) continue
    if (isOperand && flag.exec(previous)?.[0] === previous) spans.push(...separate(word))
    else if (!isOperand && flag.test(word)) spans.push(...inValue(word, flag.exec(word)![0].length, find))
  }
  // These take a URL without its scheme too.
  const user = /^(?:curl|wget)$/.test(program) && /^[^\s:/@=]*:[^\s/]+(?=@)/.exec(word)?.[0]
  return user ? [...spans, ...spansInLogin(user)] : spans
}

export function spansInWords(argv: readonly string[]): Span[][] {
  const programs = programsOf(argv)
  return argv.map((word, index) => [...spansByPlace(word, argv[index - 1] ?? '', programs[index]!), ...spansIn(word)])
}

const wordSource = String.raw`(?:'[^'\n]*'|"(?:\\.|[^"\\\n])*"|[^\s'"\x60“”;|&])+`
const quotedWord = new RegExp(wordSource, 'g')
/** From a program's name to a separator, or to the quote that ends the script around it. */
const command = new RegExp(
  String.raw`(?<![\w.=-])(?:kubectl|docker|podman|helm|${clients})(?:(?: +\\\n *| +)${wordSource})+`,
  'g',
)

/** The URL of an `exec` request has each word of the command as a parameter. Such a word is masked whole. */
function spansInExecQuery(text: string): Span[] {
  if (!text.includes('&command=')) return []
  const words = [...text.matchAll(/(?<=[?&]command=)[^&\s"]*/g)]
  const decoded = (word: string): string =>
    word.replaceAll('+', ' ').replace(/%[2-7][\da-f]/gi, (escape) => decodeURIComponent(escape))
  const found = spansInWords(words.map(([word]) => decoded(word)))
  return words.flatMap(({ 0: word, index }, at): Span[] =>
    found[at]!.length > 0 ? [[index, index + word.length]] : [],
  )
}

/** Most strings of a view are names, which need no closer look. */
const plainName = /^(?!eyJ|glpat-|xox)[A-Za-z\d/-]*$/

/** `file` is the name of the entry or variable that holds the text. */
export function spansIn(text: string, file?: string): Span[] {
  if (plainName.test(text)) return []
  const spans = [...spansByPattern(text, file), ...spansInExecQuery(text)]
  if (!text.includes(' -') && !/-cli |@/.test(text)) return spans
  for (const { 0: line, index } of text.matchAll(command)) {
    const words = [...line.matchAll(quotedWord)].map(({ 0: raw, index: at }) =>
      /^(?:'[^']*'|"(?:\\.|[^"\\])*")$/.test(raw) ? { word: raw.slice(1, -1), at: at + 1 } : { word: raw, at },
    )
    const found = spansInWords(words.map(({ word }) => word))
    spans.push(...found.flatMap((each, place) => shifted(each, index + words[place]!.at)))
  }
  return spans
}

/** Replaces parts of a text. Those that touch or overlap count as one. */
export function replaceSpans(
  text: string,
  spans: readonly Span[],
  replace: (value: string, span: Span) => string,
): string {
  const merged: [start: number, end: number][] = []
  for (const [start, end] of spans.toSorted((a, b) => a[0] - b[0])) {
    const last = merged.at(-1)
    if (last && start <= last[1]) last[1] = Math.max(last[1], end)
    else merged.push([start, end])
  }
  let result = ''
  let copied = 0
  for (const [start, end] of merged) {
    result += text.slice(copied, start) + replace(text.slice(start, end), [start, end])
    copied = end
  }
  return result + text.slice(copied)
}

const withMasks = (text: string, spans: readonly Span[]): string => replaceSpans(text, spans, () => mask)

/** Returns the same text if it has no credential. */
export const maskCredentials = (text: string): string => withMasks(text, spansIn(text))

export const maskCredentialWords = (argv: readonly string[]): string[] =>
  spansInWords(argv).map((spans, index) => withMasks(argv[index]!, spans))

/** The values that `maskCredentialWords` masks. Of `user:password`, the user stays readable elsewhere. */
export function credentialsIn(argv: readonly string[]): string[] {
  const values = spansInWords(argv).flatMap((spans, index) => spans.map((span) => argv[index]!.slice(...span)))
  const partsOf = (value: string): string[] =>
    /^[\w.@-]*:/.test(value) ? spansInLogin(value).map((span) => value.slice(...span)) : [value]
  return [...new Set(values.flatMap(partsOf))]
}
