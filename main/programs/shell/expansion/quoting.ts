import { attributesOf, entriesOf, type Variable } from '../variables/variable.ts'

/** Quoting of values, so that the shell can read them back. */

const unprintable = /[\p{Cc}\udc80-\udcff]/u
const named: Readonly<Record<string, string>> = {
  '\x07': 'a',
  '\b': 'b',
  '\x1b': 'E',
  '\f': 'f',
  '\n': 'n',
  '\r': 'r',
  '\t': 't',
  '\v': 'v',
  '\\': '\\',
  "'": "'",
}

/** Single-quotes text. */
export function quoteWord(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`
}

/** The `$'…'` form, if the text needs it. */
function ansiQuoted(text: string): string | undefined {
  if (!unprintable.test(text)) return undefined
  const octal = (character: string): string => (character.charCodeAt(0) & 0xff).toString(8).padStart(3, '0')
  return `$'${text.replace(/[\p{Cc}\udc80-\udcff\\']/gu, (character) => `\\${named[character] ?? octal(character)}`)}'`
}

/** As `${name@Q}` quotes. */
export function quoteAlways(text: string): string {
  return ansiQuoted(text) ?? (text === "'" ? "\\'" : quoteWord(text))
}

/** As `set` and `set -x` quote. */
export function quoteIfNeeded(text: string): string {
  return text === '' || /[ '"\\|&;()<>!{}*[?\]^$`]|^[#~]/.test(text) || unprintable.test(text)
    ? quoteAlways(text)
    : text
}

/** As `printf %q` quotes. */
export function quoteWithBackslashes(text: string): string {
  return text === '' ? "''" : (ansiQuoted(text) ?? text.replace(/[ '"\\|&;()<>!{}*[?\]^$`,]|^[#~]/g, '\\$&'))
}

/** As `declare -p` quotes. */
export function quoteDouble(text: string): string {
  return ansiQuoted(text) ?? `"${text.replace(/["$`\\]/g, '\\$&')}"`
}

export function quoteKey(key: string): string {
  return quoteIfNeeded(key) === key && key !== '@' ? key : quoteDouble(key)
}

/** An array's value as a compound assignment. */
export function arrayText(variable: Variable): string {
  const items = entriesOf(variable).map(([key, value]) => `[${quoteKey(key)}]=${quoteDouble(value)}`)
  return `(${items.join(' ')}${variable.value instanceof Map && items.length > 0 ? ' ' : ''})`
}

/** The `declare` command that recreates a variable. */
export function declarationText(name: string, variable: Variable): string {
  const { value, unassigned } = variable
  const head = `declare -${attributesOf(variable) || '-'} ${name}`
  if (value === undefined || unassigned) return head
  return `${head}=${typeof value === 'string' ? quoteDouble(value) : arrayText(variable)}`
}
