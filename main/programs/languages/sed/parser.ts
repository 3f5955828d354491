import { normalizeBytes } from '../../../kernel/byte-text.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import type { Dialect } from '../../lib/regexp/dialects.ts'
import { decodeSedEscapes } from '../../lib/regexp/escapes.ts'
import { controlEscapes, PatternError } from '../../lib/regexp/nodes.ts'
import type { Pattern } from '../../lib/regexp/pattern.ts'
import { posixPattern } from '../../lib/regexp/posix.ts'
import { parseReplacement } from './replacement.ts'
import { ScriptError, type Address, type SedCommand } from './syntax.ts'

export interface ScriptSettings {
  readonly dialect: Dialect
  readonly busybox: boolean
  readonly utf8: boolean
  /** Converts text to the locale's characters. */
  readonly view: (text: string) => string
}

type Argument = Partial<Pick<SedCommand, 'text' | 'substitution' | 'mapping'>>

export const unmatchedBrace = "unmatched `{'"
const bracket = /\[\^?\]?(?:\[([:.=])(?:(?!\1\])[^\n])*\1\]|(?!\[[:.=])[^\]\n])*\]/y
const busyboxBracket = /\[\^?\]?[^\]]*\]/y
const notSimulated = (feature: string): Error => new NotSimulatedError(`sed's ${feature}`, 'the command fails')

/** Parses a sed script. */
export class SedParser {
  readonly #script: string
  readonly #settings: ScriptSettings
  /** The number of characters read, which GNU sed reports with an error. */
  at = 0

  constructor(script: string, settings: ScriptSettings) {
    this.#script = script
    this.#settings = settings
  }

  /** Throws ScriptError. */
  parse(): SedCommand[] {
    const { busybox } = this.#settings
    const commands: SedCommand[] = []
    const open: number[] = []
    const offsets: number[] = []
    const labels = new Map<string, number>()
    for (this.#take(/[\s;]*/y); this.at < this.#script.length; this.#take(/[\s;]*/y)) {
      const command = this.#command(open.length > 0)
      if (command.name === ':') labels.set(command.text, commands.length - 1)
      else if (command.name === '}') {
        const start = open.pop()
        if (start !== undefined) commands[start]!.target = commands.length - 1
      } else if (command.name !== '#') {
        if (command.name === '{') open.push(commands.length)
        offsets.push(this.at)
        commands.push(command)
      }
    }
    if (open.length > 0 && !busybox) {
      this.at = offsets[open.at(-1)!]!
      throw new ScriptError(unmatchedBrace)
    }
    for (const start of open) commands[start]!.target = commands.length - 1
    for (const command of commands) {
      if (!'btT'.includes(command.name)) continue
      const target = command.text === '' ? commands.length : labels.get(command.text)
      const message = "can't find label for jump to"
      if (target === undefined) throw new ScriptError(`${message} \`${command.text}'`, `${message} '${command.text}'`)
      command.target = target
    }
    return commands
  }

  #take(token: RegExp): RegExpExecArray | null {
    token.lastIndex = this.at
    const found = token.exec(this.#script)
    if (found) this.at = token.lastIndex
    return found
  }

  /** Consumes blanks and the next character. */
  #next(): string | undefined {
    return this.#take(/[ \t]*(.)?/sy)![1]
  }

  #command(inBlock: boolean): SedCommand {
    const { busybox } = this.#settings
    const from = this.#address()
    if (from && 'count' in from)
      throw new ScriptError('invalid usage of +N or ~N as first address', 'unsupported command +')
    let to: Address | undefined
    if (from && this.#take(/[ \t]*,[ \t]*/y)) {
      to = this.#address()
      if (!to) this.#next()
      if (!to) throw new ScriptError("unexpected `,'", 'no address after comma')
    }
    let name = this.#next()
    if (!busybox && from?.kind === 'line' && from.number === 0 && to?.kind !== 'pattern') {
      if (name === 'r' && !to) throw notSimulated('0r command')
      throw new ScriptError('invalid usage of line address 0')
    }
    const negated = name === '!'
    if (negated) name = this.#next()
    if (name === undefined) throw new ScriptError('missing command')
    if (name === '!') throw new ScriptError("multiple `!'s", 'unsupported command !')
    if (busybox && to && 'air'.includes(name)) throw new ScriptError(`command '${name}' uses only one address`)
    if (!busybox) checkAddresses(name, from, to, inBlock)
    return { from, to, negated, name, text: '', target: 0, ...this.#argument(name) }
  }

  #argument(name: string): Argument {
    const { busybox } = this.#settings
    if (busybox && !'saicrw:btTydDgGhHlnNpPqx={}#'.includes(name)) throw new ScriptError(`unsupported command ${name}`)
    if (name === '{') return {}
    if (name === '#') return { text: this.#take(/[^\n]*/y)![0] }
    if (name === 's') return this.#substitution()
    if (name === 'y') return this.#transliteration()
    if (name === 'e' || name === 'v') throw notSimulated(`${name} command`)
    if ('aic'.includes(name)) return { text: this.#text() }
    if ('rwRW'.includes(name)) return { text: this.#fileName() }
    if (':btT'.includes(name)) {
      const text = this.#take(busybox ? /[ \t]*([^\s;]*)/y : /[ \t]*([^\s;}#]*)/y)![1]!
      if (name === ':' && text === '' && !busybox) throw new ScriptError('":" lacks a label')
      return { text }
    }
    if (!'qQldDpPnN=hHgGxzF}'.includes(name)) throw new ScriptError(`unknown command: \`${name}'`)
    const text = 'qQl'.includes(name) && !busybox ? this.#take(/[ \t]*(\d*)/y)![1]! : ''
    this.#end()
    return { text }
  }

  #end(): void {
    if (this.#settings.busybox || this.#take(/[ \t\r]*(?=[;}#\n]|$)/y)) return
    this.#next()
    throw new ScriptError('extra characters after command')
  }

  #fileName(): string {
    const name = this.#take(/[ \t]*([^\n]*)/y)![1]!
    if (name === '') throw new ScriptError('missing filename in r/R/w/W commands', 'empty filename')
    return normalizeBytes(name)
  }

  /** The text of a, i or c, with its newline. */
  #text(): string {
    const [, backslash, text] = this.#take(/[ \t]*(\\\n?)?((?:\\.?|[^\\\n])*)/sy)!
    if (text === '' && this.at === this.#script.length && !this.#settings.busybox) {
      if (backslash === undefined) throw new ScriptError("expected \\ after `a', `c' or `i'")
      return ''
    }
    return `${this.#decoded(text!, '\\').replace(/\\(.?)/gs, '$1')}\n`
  }

  #substitution(): Argument {
    const { busybox } = this.#settings
    const [source, right] = this.#operands('s')
    const flags = new Set<string>()
    let nth: number | undefined
    let text = ''
    while (!this.#take(/[ \t]*(?:\r(?=\n))?(?=[;}#\n]|$)/y)) {
      const flag = this.#take(/[ \t]*(\d+|.)/sy)![1]!
      if (flag === 'e' && !busybox) throw notSimulated('e flag')
      if (flag === 'w') text = this.#fileName()
      else if (/\d/.test(flag)) {
        if (nth !== undefined && !busybox) throw new ScriptError("multiple number options to `s' command")
        nth = Number(flag)
        if (nth === 0 && !busybox) throw new ScriptError("number option to `s' command may not be zero")
      } else if (!(busybox ? 'gpiI' : 'gpiImM').includes(flag))
        throw new ScriptError("unknown option to `s'", 'bad option in substitution expression')
      else if ('gp'.includes(flag) && flags.has(flag) && !busybox)
        throw new ScriptError(`multiple \`${flag}' options to \`s' command`)
      flags.add(flag.toLowerCase())
    }
    this.#take(/;/y)
    const pattern = this.#pattern(source, flags.has('i'), flags.has('m'))
    const replacement = parseReplacement(this.#decoded(right, '\\&'), !busybox)
    const highest = replacement.reduce<number>(
      (most, part) => (typeof part === 'number' ? Math.max(most, part) : most),
      0,
    )
    if (pattern && highest > pattern.groups && !busybox)
      throw new ScriptError(`invalid reference \\${highest} on \`s' command's RHS`)
    const global = flags.has('g') || nth === 0
    return { text, substitution: { pattern, replacement, global, nth: nth || 1, print: flags.has('p') } }
  }

  #transliteration(): Argument {
    const [from, to] = this.#operands('y').map((text) => [...this.#decoded(text, '\\').replaceAll('\\\\', '\\')])
    if (from!.length !== to!.length && !this.#settings.busybox)
      throw new ScriptError("strings for `y' command are different lengths")
    this.#end()
    const pairs = from!.slice(0, to!.length).map((character, index) => [character, to![index]!] as const)
    // Of two pairs for one character, only GNU sed in the C locale takes the last.
    return { mapping: new Map(this.#settings.busybox || this.#settings.utf8 ? pairs.reverse() : pairs) }
  }

  #operands(name: 's' | 'y'): [string, string] {
    const message = `unterminated \`${name}' command`
    const delimiter = this.#take(/./sy)?.[0]
    if (delimiter === undefined) throw new ScriptError(message, 'bad format in substitution expression')
    return [this.#until(delimiter, name === 's', message), this.#until(delimiter, false, message)]
  }

  #address(): Address | undefined {
    const { busybox } = this.#settings
    const line = this.#take(busybox ? /(\d+)/y : /(\d+)(?:[ \t]*~[ \t]*(\d*))?/y)
    if (line) {
      const [first, step] = [Number(line[1]), Number(line[2] ?? 0)]
      return step > 0 ? { kind: 'step', first, step } : { kind: 'line', number: first }
    }
    const relative = this.#take(busybox ? /(\+)(\d+)/y : /([+~])[ \t]*(\d*)/y)
    if (relative) return { kind: relative[1] === '+' ? 'count' : 'multiple', count: Number(relative[2]) }
    if (this.#take(/\$/y)) return { kind: 'last' }
    const delimiter = this.#take(/\/|\\.?/sy)?.[0].at(-1)
    if (delimiter === undefined) return undefined
    const source = this.#until(delimiter, true, 'unterminated address regex')
    const flags = busybox ? '' : this.#take(/[ \tIM]*/y)![0]
    return { kind: 'pattern', pattern: this.#pattern(source, flags.includes('I'), flags.includes('M')) }
  }

  #pattern(source: string, ignoreCase: boolean, multiline: boolean): Pattern | undefined {
    const { dialect, utf8, busybox } = this.#settings
    if (source === '') {
      if ((ignoreCase || multiline) && !busybox) throw new ScriptError('cannot specify modifiers on empty regexp')
      return undefined
    }
    const decoded = this.#decoded(source, '')
    try {
      return posixPattern(decoded, dialect, { ignoreCase, multiline, utf8 })
    } catch (error) {
      if (!(error instanceof PatternError)) throw error
      throw new ScriptError(error.message, `bad regex '${decoded}': ${error.message}`)
    }
  }

  #decoded(text: string, special: string): string {
    const { busybox, view } = this.#settings
    if (busybox)
      return text.replace(/\\([ntr])|\\./gs, (whole, letter?: string) => controlEscapes[letter ?? ''] ?? whole)
    return view(normalizeBytes(decodeSedEscapes(text, special)))
  }

  /** Reads up to the delimiter. In a pattern, a delimiter inside a bracket expression is literal. */
  #until(delimiter: string, isPattern: boolean, message: string): string {
    const { busybox } = this.#settings
    let text = ''
    for (;;) {
      const set = isPattern && delimiter !== '[' ? this.#take(busybox ? busyboxBracket : bracket) : null
      const piece = (set ?? this.#take(/\\.|[^\n]/sy))?.[0]
      if (piece === delimiter) return text
      if (piece === undefined || (isPattern && piece === '[')) {
        this.#take(/[^\n]*/y)
        throw new ScriptError(message, `unmatched '${delimiter}'`)
      }
      const keepsBackslash = isPattern ? busybox : delimiter === '&'
      text += piece === `\\${delimiter}` && !keepsBackslash ? delimiter : piece
    }
  }
}

function checkAddresses(name: string, from: Address | undefined, to: Address | undefined, inBlock: boolean): void {
  if (name === '}' && !inBlock) throw new ScriptError("unexpected `}'")
  if (from && name === '#') throw new ScriptError("comments don't accept any addresses")
  if (from && name === ':') throw new ScriptError(": doesn't want any addresses")
  if (from && name === '}') throw new ScriptError("`}' doesn't want any addresses")
  if (to && 'qQ'.includes(name)) throw new ScriptError('command only uses one address')
}
