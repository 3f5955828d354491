import { normalizeBytes } from '../../kernel/byte-text.ts'
import { posixPattern, withEscapesResolved } from '../lib/posix-pattern.ts'

export type Address =
  | { readonly kind: 'line'; readonly number: number }
  | { readonly kind: 'last' }
  | { readonly kind: 'pattern'; readonly pattern: RegExp | undefined }
  | { readonly kind: 'step'; readonly first: number; readonly step: number }

export interface SedCommand {
  readonly from: Address | undefined
  readonly to: Address | { readonly kind: 'count'; readonly count: number } | undefined
  readonly negated: boolean
  readonly name: string
  /** The argument of an a, i, c, r, w, q, b or t command. */
  readonly text: string
  /** If undefined, the last regular expression used applies. */
  readonly pattern: RegExp | undefined
  readonly replacement: string
  readonly global: boolean
  readonly nth: number
  readonly print: boolean
  /** The index of the command to jump to: for `{` when its address does not match, and for b and t when they branch. */
  target: number
  inRange: boolean
  rangeEnd: number
}

/** An invalid sed script. `message` is GNU sed's error text, and `busybox` is BusyBox's. */
export class ScriptError extends Error {
  readonly busybox: string
  constructor(gnu: string, busybox: string) {
    super(gnu)
    this.busybox = busybox
  }
}

/** Parses a sed script. `at` is the current offset. */
export class SedParser {
  readonly #script: string
  readonly #extended: boolean
  readonly #busybox: boolean
  readonly #view: (text: string) => string
  at = 0
  /** The last pattern parsed, for error messages. */
  pattern = ''

  constructor(script: string, extended: boolean, busybox: boolean, view: (text: string) => string) {
    this.#view = view
    this.#script = script
    this.#extended = extended
    this.#busybox = busybox
  }

  /** Throws ScriptError or SyntaxError. */
  parse(): SedCommand[] {
    const commands: SedCommand[] = []
    const open: number[] = []
    const labels = new Map<string, number>()
    const script = this.#script
    for (;;) {
      while (this.at < script.length && /[\s;]/.test(script[this.at]!)) this.at++
      if (this.at >= script.length) break
      if (script[this.at] === '#') {
        while (this.at < script.length && script[this.at] !== '\n') this.at++
        continue
      }
      if (script[this.at] === '}') {
        this.at++
        const start = open.pop()
        if (start === undefined) {
          if (this.#busybox) continue
          throw new ScriptError("unexpected `}'", '')
        }
        commands[start]!.target = commands.length - 1
        continue
      }
      const command = this.#command()
      if (command.name === ':') labels.set(command.text, commands.length - 1)
      else {
        if (command.name === '{') open.push(commands.length)
        commands.push(command)
      }
    }
    if (open.length > 0 && !this.#busybox) {
      this.at = 0
      throw new ScriptError("unmatched `{'", '')
    }
    for (const start of open) commands[start]!.target = commands.length - 1
    for (const command of commands) {
      if (!'btT'.includes(command.name)) continue
      const target = command.text === '' ? commands.length : labels.get(command.text)
      if (target === undefined)
        throw new ScriptError(
          `can't find label for jump to \`${command.text}'`,
          `can't find label for jump to '${command.text}'`,
        )
      command.target = target
    }
    return commands
  }

  #command(): SedCommand {
    const script = this.#script
    const from = this.#address()
    let to: SedCommand['to']
    if (from && script[this.at] === ',') {
      this.at++
      const count = /^\s*\+(\d+)/.exec(script.slice(this.at))
      if (count) {
        this.at += count[0].length
        to = { kind: 'count', count: Number(count[1]) }
      } else {
        while (script[this.at] === ' ') this.at++
        to = this.#address()
        if (!to) throw new ScriptError("unexpected `,'", 'no address after comma')
      }
    }
    while (script[this.at] === ' ') this.at++
    let negated = false
    while (script[this.at] === '!' || (negated && script[this.at] === ' ')) {
      negated = true
      this.at++
    }
    const name = script[this.at++]
    if (name === undefined) throw new ScriptError('missing command', 'missing command')
    const base = {
      from,
      to,
      negated,
      name,
      text: '',
      pattern: undefined as RegExp | undefined,
      replacement: '',
      global: false,
      nth: 1,
      print: false,
      target: 0,
      inRange: false,
      rangeEnd: 0,
    }
    const rest = (pattern: RegExp): RegExpExecArray => {
      const found = pattern.exec(script.slice(this.at))!
      this.at += found[0].length
      return found
    }
    if (name === '{') return base
    if (name === 's') {
      const delimiter = script[this.at++]
      if (delimiter === undefined) throw new ScriptError("unterminated `s' command", 'bad substitution expression')
      const source = this.#resolved(this.#until(delimiter, true), '\\.*[]^$')
      const replacement = this.#resolved(this.#until(delimiter, false), '\\&')
      const flags = rest(/^[gpiIMm\d]*/)[0]
      const file = script[this.at] === 'w' ? rest(/^w[ \t]*([^\n]*)/)[1]! : ''
      const next = /^[ \t]*(?:[;}#\n]|$)/.exec(script.slice(this.at))
      if (!next) {
        this.at++
        throw new ScriptError("unknown option to `s'", 'bad option in substitution expression')
      }
      this.pattern = source
      const pattern =
        source === ''
          ? undefined
          : posixPattern(source, this.#extended, `g${/[iI]/.test(flags) ? 'i' : ''}${/[mM]/.test(flags) ? 'm' : ''}`)
      return {
        ...base,
        text: file,
        pattern,
        replacement,
        global: flags.includes('g'),
        nth: Number(/\d+/.exec(flags)?.[0] ?? 1),
        print: flags.includes('p'),
      }
    }
    if (name === 'y') {
      const delimiter = script[this.at++]!
      const plain = (text: string): string => this.#resolved(text, '\\').replaceAll('\\\\', '\\')
      const text = plain(this.#until(delimiter, true))
      const replacement = plain(this.#until(delimiter, false))
      if ([...text].length !== [...replacement].length)
        throw new ScriptError("strings for `y' command are different lengths", 'y/// expects equal strings')
      return { ...base, text, replacement }
    }
    if ('aic'.includes(name)) {
      const found = rest(/^[ \t]*(?:\\\n?)?([\s\S]*?)(?:(?<!\\)\n|$)/)
      if (found[1] === '' && found[0].trim() === '')
        throw new ScriptError("expected \\ after `a', `c' or `i'", 'expected \\ after a, i, or c')
      const controls: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' }
      return { ...base, text: found[1]!.replace(/\\(.|\n)/g, (_, char: string) => controls[char] ?? char) }
    }
    if (name === ':') return { ...base, text: rest(this.#busybox ? /^[ \t]*([^\s;]*)/ : /^[ \t]*([^\s;]*)/)[1]! }
    if ('btT'.includes(name)) return { ...base, text: rest(/^[ \t]*([^\s;}]*)/)[1]! }
    if ('rwRW'.includes(name)) {
      const text = rest(/^[ \t]*([^\n]*)/)[1]!
      if (text === '') throw new ScriptError('missing filename in r/R/w/W commands', 'empty filename')
      return { ...base, name: name.toLowerCase(), text }
    }
    if ('qQlL'.includes(name)) {
      const code = rest(/^[ \t]*(\d*)/)[1]!
      if (code !== '' && this.#busybox) throw new ScriptError('', 'missing command')
      return { ...base, text: code }
    }
    if ('dDpPnN=hHgGxzF'.includes(name)) {
      const next = /^[ \t]*(?:[;}#\n]|$)/.exec(script.slice(this.at))
      if (!next) {
        this.at++
        throw new ScriptError('extra characters after command', `unsupported command ${script[this.at - 1]}`)
      }
      return base
    }
    throw new ScriptError(`unknown command: \`${name}'`, `unsupported command ${name}`)
  }

  #address(): Address | undefined {
    const rest = this.#script.slice(this.at)
    const step = this.#busybox ? null : /^(\d+)~(\d+)/.exec(rest)
    if (step) {
      this.at += step[0].length
      return { kind: 'step', first: Number(step[1]), step: Number(step[2]) }
    }
    const line = /^\d+/.exec(rest)
    if (line) {
      this.at += line[0].length
      return { kind: 'line', number: Number(line[0]) }
    }
    if (rest.startsWith('$')) {
      this.at++
      return { kind: 'last' }
    }
    if (!rest.startsWith('/') && !rest.startsWith('\\')) return undefined
    const delimiter = rest.startsWith('/') ? '/' : rest[1]!
    this.at += delimiter === '/' ? 1 : 2
    const text = this.#resolved(this.#until(delimiter, true, 'unterminated address regex'), '\\.*[]^$')
    const flags = /^[IM]*/.exec(this.#script.slice(this.at))![0]
    this.at += flags.length
    this.pattern = text
    return {
      kind: 'pattern',
      pattern:
        text === ''
          ? undefined
          : posixPattern(text, this.#extended, (flags.includes('I') ? 'i' : '') + (flags.includes('M') ? 'm' : '')),
    }
  }

  #resolved(text: string, special: string): string {
    return this.#view(normalizeBytes(withEscapesResolved(text, 'o', special)))
  }

  /** Reads up to the delimiter. In a pattern, a delimiter inside a bracket expression is literal. */
  #until(delimiter: string, isPattern: boolean, errorMessage = "unterminated `s' command"): string {
    const script = this.#script
    let text = ''
    for (; this.at < script.length; this.at++) {
      const char = script[this.at]!
      if (char === '\\' && this.at + 1 < script.length) {
        const next = script[++this.at]!
        text +=
          next === delimiter && delimiter !== '&'
            ? isPattern && /[.*+?^$|(){}[\]]/.test(delimiter)
              ? `\\${delimiter}`
              : delimiter
            : char + next
        continue
      }
      if (isPattern && char === '[') {
        const bracket = /^\[\^?\]?(?:\[:\w+:\]|[^\]])*\]/.exec(script.slice(this.at))
        if (bracket) {
          text += bracket[0]
          this.at += bracket[0].length - 1
          continue
        }
      }
      if (char === delimiter) {
        this.at++
        return text
      }
      text += char
    }
    throw new ScriptError(errorMessage, `unmatched '${delimiter}'`)
  }
}
