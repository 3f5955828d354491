/** `posix` is bash and zsh, and the shell of the simulated nodes. */
export type Shell = 'posix' | 'fish' | 'powershell'

/** Characters that a terminal acts on, or that hide or reorder text. */
const invisible = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u
/**
 * Characters that end or escape a single-quoted string in any of the shells. PowerShell also accepts typographic
 * quotes.
 */
const endsQuote = /['\\\u2018-\u201b]/

/** Quotes `text` as one shell word, using only visible characters. */
export function quoteWord(text: string, shell: Shell): string {
  if (shell === 'powershell') return /^(--?[a-z][a-z-]*|[a-z][\w./-]*)$/i.test(text) ? text : powerShellString(text)
  if (/^[\w./-][\w./:=,@+-]*$/.test(text)) return text
  if (!invisible.test(text) && !endsQuote.test(text)) return `'${text}'`
  if (shell === 'fish') {
    return `'${mapCharacters(text, (c) => (invisible.test(c) ? `'${hexEscape(c)}'` : c.replace(/['\\]/, '\\$&')))}'`
  }
  // Quotes become hex escapes too, so that the word stays inert when it is pasted into a different shell.
  return `$'${mapCharacters(text, (c) => (invisible.test(c) || endsQuote.test(c) || c === '!' ? hexEscape(c) : c))}'`
}

/** A string expression, valid in Windows PowerShell 5.1 as well. */
export function powerShellString(text: string): string {
  if (!invisible.test(text)) return `'${text.replace(/['\u2018-\u201b]/g, '$&$&')}'`
  const escape = (c: string): string =>
    invisible.test(c)
      ? c
          .split('')
          .map((unit) => `$([char]${unit.charCodeAt(0)})`)
          .join('')
      : c.replace(/[`$"\u201c-\u201e]/, '`$&')
  return `"${mapCharacters(text, escape)}"`
}

function mapCharacters(text: string, map: (character: string) => string): string {
  return Array.from(text, map).join('')
}

function hexEscape(character: string): string {
  if (character === '\n') return '\\n'
  const code = character.codePointAt(0)!
  const hex = (digits: number): string => code.toString(16).padStart(digits, '0')
  if (code < 0x80) return `\\x${hex(2)}`
  return code <= 0xffff ? `\\u${hex(4)}` : `\\U${hex(8)}`
}
