import { DockerError } from '../errors/docker-error.ts'

const lengthMax = 128 * 1024
const depthMax = 32

/** Expands quotes, escapes and variables in a Dockerfile's arguments. Methods throw DockerError. */
export class Expansion {
  readonly #variables: ReadonlyMap<string, string>
  readonly #escape: string

  constructor(variables: ReadonlyMap<string, string>, escape: string) {
    this.#variables = variables
    this.#escape = escape
  }

  /** Splits at unquoted spaces, and expands nothing. */
  split(text: string): string[] {
    const words = ['']
    let quote = ''
    let braces = 0
    for (let at = 0; at < text.length; at++) {
      let part = text[at]!
      if (part === this.#escape && quote !== "'") part += text[++at] ?? ''
      else if (part === quote) quote = ''
      else if (quote === '' && (part === '"' || part === "'")) quote = part
      else if (part === '{' && text[at - 1] === '$') braces++
      else if (part === '}' && braces > 0) braces--
      if (quote === '' && braces === 0 && /^\s$/.test(part)) words.push('')
      else words[words.length - 1] += part
    }
    return words.filter((word) => word !== '')
  }

  words(text: string): string[] {
    return this.split(text).map((word) => this.word(word))
  }

  word(text: string): string {
    return this.#read(text, 0, true, 0).value
  }

  /** Expands variables in a heredoc, and keeps its quotes. */
  heredoc(text: string): string {
    return this.#read(text, 0, false, 0).value
  }

  /** In a nested call (`depth` > 0), reads up to the closing brace. */
  #read(text: string, from: number, quotes: boolean, depth: number): { value: string; end: number } {
    if (depth > depthMax) throw new DockerError('variables are nested too deeply')
    let value = ''
    let quote = ''
    for (let at = from; at < text.length; at++) {
      const character = text[at]!
      const next = text[at + 1] ?? ''
      if (character === quote) quote = ''
      else if (quote === "'") value += character
      else if (character === this.#escape) {
        const escapes = (quotes && quote === '') || next === '$' || next === character || (quotes && next === '"')
        value += escapes ? (text[++at] ?? '') : character
      } else if (quotes && quote === '' && (character === '"' || character === "'")) quote = character
      else if (character === '}' && depth > 0 && quote === '') return { value, end: at }
      else if (character === '$' && /[\w{]/.test(next)) {
        const variable = this.#variable(text, at + 1, quotes, depth)
        value += variable.value
        at = variable.end
      } else value += character
      if (value.length > lengthMax) throw new DockerError(`a value is longer than ${lengthMax / 1024} KiB`)
    }
    if (depth > 0) throw new DockerError("syntax error: missing '}'")
    if (quote !== '') throw new DockerError(`unexpected end of statement while looking for matching ${quote}`)
    return { value, end: text.length }
  }

  #variable(text: string, from: number, quotes: boolean, depth: number): { value: string; end: number } {
    const plain = /^\w+/.exec(text.slice(from))?.[0]
    if (plain) return { value: this.#variables.get(plain) ?? '', end: from + plain.length - 1 }
    const [head, name = '', operator = ''] = /^\{(\w+)(\}|:?[-+?])/.exec(text.slice(from)) ?? []
    if (!head) throw new DockerError(`bad or unsupported substitution: $${text.slice(from, from + 40)}`)
    const own = this.#variables.get(name)
    if (operator === '}') return { value: own ?? '', end: from + head.length - 1 }
    const { value: other, end } = this.#read(text, from + head.length, quotes, depth + 1)
    const isSet = own !== undefined && (own !== '' || !operator.startsWith(':'))
    if (operator.endsWith('+')) return { value: isSet ? other : '', end }
    if (!isSet && operator.endsWith('?')) throw new DockerError(`${name}: ${other || 'is not allowed to be unset'}`)
    return { value: isSet ? own : other, end }
  }
}
