/** The syntax of unit files and environment files, as in systemd.syntax(7). */

/** Joins continuation lines and drops comments. As in systemd, a joined line has the number of its last part. */
export function logicalLines(text: string): { readonly number: number; readonly text: string }[] {
  const lines = []
  let pending = ''
  for (const [index, line] of [...text.split(/\r\n?|\n/), ''].entries()) {
    if (/^\s*[#;]/.test(line)) continue
    if (line.replaceAll('\\\\', '').endsWith('\\') && line.endsWith('\\')) {
      pending += `${line.slice(0, -1)} `
      continue
    }
    const whole = (pending + line).trim()
    pending = ''
    if (whole !== '') lines.push({ number: index + 1, text: whole })
  }
  return lines
}

const escapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  s: ' ',
  '\\': '\\',
  '"': '"',
  "'": "'",
}

function unescaped(sequence: string): string {
  if (sequence.length <= 2) return escapes[sequence.slice(1)] ?? sequence
  return String.fromCharCode(/\d/.test(sequence[1]!) ? parseInt(sequence.slice(1), 8) : parseInt(sequence.slice(2), 16))
}

export const hasUnknownEscape = (written: string): boolean =>
  written.replace(/\\[abfnrtvsxu0-7\\"']/g, '').includes('\\')

export interface Word {
  text: string
  /** With its quotes and escapes. */
  written: string
}

/** Splits at blanks outside quotes. In a variable's value, a backslash only protects the next character. */
export function splitWords(line: string, isValue = false): { readonly words: Word[]; readonly isBalanced: boolean } {
  const words: Word[] = []
  let word: Word | undefined
  let quote = ''
  for (const [token] of line.matchAll(/\\(?:x[\da-fA-F]{2}|u[\da-fA-F]{4}|[0-7]{3}|[^])|[^\s"'\\]+|[^]/g)) {
    if (quote === '' && /^[ \t\r\n]$/.test(token)) {
      word = undefined
      continue
    }
    if (!word) words.push((word = { text: '', written: '' }))
    word.written += token
    if (token === quote) quote = ''
    else if (quote === '' && (token === '"' || token === "'")) quote = token
    else word.text += token[0] !== '\\' ? token : isValue ? token.slice(1) : unescaped(token)
  }
  return { words, isBalanced: quote === '' }
}

/** Linux's limit on a command line. */
const argumentsLengthMax = 2 * 1_048_576

/** `$NAME` as a whole word gives any number of words, and `${NAME}` exactly one. Undefined if the result is too long. */
export function expandVariables(words: readonly string[], env: ReadonlyMap<string, string>): string[] | undefined {
  let length = 0
  const valueOf = (name: string): string => {
    const value = env.get(name) ?? ''
    return (length += value.length) > argumentsLengthMax ? '' : value
  }
  const expanded = words.flatMap((word) =>
    /^\$[^{$]/.test(word)
      ? splitWords(valueOf(word.slice(1)), true).words.map(({ text }) => text)
      : word.replace(/\$\$|\$\{(\w*)\}/g, (_, name?: string) => (name === undefined ? '$' : valueOf(name))),
  )
  return length > argumentsLengthMax ? undefined : expanded
}

export const isVariableName = (name: string): boolean => /^[A-Za-z_]\w*$/.test(name)

/** The assignments of an EnvironmentFile, valid or not. It is no shell script: nothing is expanded. */
export function environmentAssignments(text: string): [name: string, value: string][] {
  const assignment = /^([^=\n#;]*)=[ \t]*(?:"((?:[^"\\]|\\[^])*)"?|'([^']*)'?)?((?:[^\n\\]|\\[^])*)/gm
  const unquote = (_: string, next: string): string => (next === '\n' ? '' : next)
  return [...text.replace(/\r\n?/g, '\n').matchAll(assignment)].map(([, name, double = '', single = '', rest = '']) => [
    name!.trim(),
    double.replace(/\\(["\\`$\n])/g, unquote) + single + rest.trim().replace(/\\([^])/g, unquote),
  ])
}

const timeUnits: readonly (readonly [RegExp, number])[] = [
  [/^us(?:ec)?$/, 0.001],
  [/^ms(?:ec)?$/, 1],
  [/^(?:|s|sec|seconds?)$/, 1_000],
  [/^(?:m|min|minutes?)$/, 60_000],
  [/^(?:h|hr|hours?)$/, 3_600_000],
  [/^(?:d|days?)$/, 86_400_000],
  [/^(?:w|weeks?)$/, 604_800_000],
]

/** Reads `5`, `1min 30s` or `infinity`; NaN for anything else. */
export function timeSpanMs(text: string): number {
  if (text === 'infinity') return Infinity
  let sumMs = 0
  const rest = text.replace(/(\d+(?:\.\d+)?|\.\d+) *([a-z]*) */gy, (_, amount: string, unit: string) => {
    sumMs += Number(amount) * (timeUnits.find(([names]) => names.test(unit))?.[1] ?? NaN)
    return ''
  })
  return text !== '' && rest === '' ? sumMs : NaN
}
