import { encodeBytes, normalizeBytes, splitBytes } from '../../kernel/byte-text.ts'
import { FileError } from '../../node/file-error.ts'
import { openPath } from '../../node/runtime/processes/open-path.ts'
import type { OpenFile } from '../../node/runtime/processes/open-file.ts'
import { readOptions } from '../lib/options.ts'
import { posixPattern, regexErrorMessage, withEscapesResolved } from '../lib/posix-pattern.ts'
import type { ByteReader, ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { fail, hint, isBusybox } from '../lib/distribution.ts'
import { localeView } from '../lib/locale.ts'
import { printError, linesOf, nameOf, openInput } from '../lib/text-input.ts'
import { MeteredRegExp } from '../lib/regexp/metered-regexp.ts'
import { checkItemCount, checkTextLength } from '../../node/runtime/processes/budget/limits.ts'
import { concatenate } from '../lib/metered-values.ts'
import { spend } from '../../node/runtime/processes/budget/operation.ts'
import { sedOptions } from './tool-options.ts'

type Address =
  | { readonly kind: 'line'; readonly number: number }
  | { readonly kind: 'last' }
  | { readonly kind: 'pattern'; readonly pattern: RegExp | undefined }
  | { readonly kind: 'step'; readonly first: number; readonly step: number }

interface SedCommand {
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
class ScriptError extends Error {
  readonly busybox: string
  constructor(gnu: string, busybox: string) {
    super(gnu)
    this.busybox = busybox
  }
}

/** sed, with all of GNU sed's commands except e and v. */
export const sed: Program = async (context) => {
  const busybox = isBusybox(context)
  const options = await readOptions(context, sedOptions)
  const { flags } = options
  const operands = [...options.operands]
  const scripts = [...(options.all.get('e') ?? [])]
  for (const path of options.all.get('f') ?? []) {
    if (!context.files.exists(context.path(path)))
      return fail(
        context,
        `couldn't open file ${path}: No such file or directory`,
        `${path}: No such file or directory`,
        4,
      )
    scripts.push(
      context.files
        .readExact(context.path(path))
        .replace(/^\ufeff/, '')
        .replace(/^#!.*\n/, '')
        .replace(/\n$/, ''),
    )
  }
  if (scripts.length === 0) {
    const script = operands.shift()
    if (script === undefined) {
      await context.stderr.write(
        busybox
          ? hint(context)
          : `Usage: ${nameOf(context)} [OPTION]... {script-only-if-no-other-script} [input-file]...\n`,
      )
      return 1
    }
    scripts.push(script)
  }
  const view = localeView(context)
  const script = view(scripts.join('\n'))
  const parser = new SedParser(script, flags.has('E'), busybox, view)
  let commands: SedCommand[]
  try {
    commands = parser.parse()
  } catch (error) {
    if (!(error instanceof ScriptError) && !(error instanceof SyntaxError)) throw error
    const gnu = error instanceof ScriptError ? error.message : regexErrorMessage(error)
    if (gnu.startsWith("can't find label"))
      return fail(context, gnu, error instanceof ScriptError ? error.busybox : gnu, 4)
    return fail(
      context,
      `-e expression #1, char ${parser.at}: ${gnu}`,
      error instanceof ScriptError ? error.busybox : `bad regex '${parser.pattern}': ${gnu}`,
    )
  }
  const settings = { quiet: flags.has('n') || script.startsWith('#n\n'), separator: flags.has('z') ? '\0' : '\n' }
  const editor = new StreamEditor(context, commands, settings)
  let code = 0
  const refused = async (path: string, error: FileError): Promise<void> => {
    code = busybox ? 1 : error.code === 'EISDIR' ? 4 : 2
    await printError(
      context,
      busybox
        ? `${path}: ${error.message}`
        : error.code === 'EISDIR'
          ? flags.has('i')
            ? `couldn't edit ${path}: not a regular file`
            : `read error on ${path}: ${error.message}`
          : `can't read ${path}: ${error.message}`,
    )
  }
  const open = async (path: string): Promise<ByteReader | undefined> => {
    try {
      if (busybox && path !== '-' && context.files.find(context.path(path))?.kind === 'directory') return undefined
      return openInput(context, path)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      await refused(path, error)
      return undefined
    }
  }
  if (!flags.has('i')) {
    if (!flags.has('u')) context.bufferOutput()
    const readers: ByteReader[] = []
    for (const path of operands.length > 0 ? operands : ['-']) {
      const reader = await open(path)
      if (reader) readers.push(reader)
    }
    for (const group of flags.has('s') ? readers.map((reader) => [reader]) : [readers]) {
      const status = await editor.run(group, (text) => context.stdout.write(text))
      if (status !== undefined) return status === 0 ? code : status
    }
    return code
  }
  for (const path of operands) {
    const reader = await open(path)
    if (!reader) continue
    let result = ''
    const status = await editor.run([reader], async (text) => {
      context.growHeap(text.length)
      result = concatenate(result, text)
    })
    const absolute = context.files.realPath(context.path(path))
    const suffix = options.values.get('i') ?? ''
    try {
      if (suffix !== '')
        context.files.write(
          suffix.includes('*') ? absolute.replace(/[^/]*$/, (name) => suffix.replace('*', name)) : absolute + suffix,
          context.files.read(absolute).slice(),
        )
      context.files.write(absolute, result)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      return fail(context, `couldn't edit ${path}: ${error.message}`, `${path}: ${error.message}`, 4)
    }
    context.growHeap(-result.length)
    if (status !== undefined) return status
  }
  return code
}

interface Line {
  readonly text: string
  readonly ended: boolean
}

class StreamEditor {
  readonly #context: ProcessContext
  readonly #commands: readonly SedCommand[]
  readonly #quiet: boolean
  readonly #separator: string
  readonly #outputs = new Map<string, OpenFile>()
  #last: RegExp | undefined
  #hold = ''
  #heldBytes = 0

  constructor(
    context: ProcessContext,
    commands: readonly SedCommand[],
    { quiet, separator }: { readonly quiet: boolean; readonly separator: string },
  ) {
    this.#context = context
    this.#commands = commands
    this.#quiet = quiet
    this.#separator = separator
  }

  async #writeTo(path: string, text: string): Promise<void> {
    let file = this.#outputs.get(path)
    if (!file) this.#outputs.set(path, (file = openPath(this.#context, path, 'write')))
    this.#context.charge(0.002 + text.length / 500_000)
    await file.write(encodeBytes(text))
  }

  /** Runs the script on the inputs as one stream. Returns an exit code if the script quit. */
  async run(readers: readonly ByteReader[], output: (text: string) => Promise<void>): Promise<number | undefined> {
    const end = this.#separator
    /** Set after writing a line that has no terminator. The terminator is added if more output follows. */
    let owesEnd = false
    const write = (text: string): Promise<void> => {
      const before = owesEnd ? end : ''
      owesEnd = false
      return output(before + text)
    }
    const view = localeView(this.#context)
    async function* all(): AsyncGenerator<Line> {
      for (const reader of readers)
        for await (const { text, ended } of linesOf(reader, end)) yield { text: view(text), ended }
    }
    const input = all()
    // Read ahead only if the script must detect the last line, because it delays the output for slow input.
    const readsAhead = this.#commands.some(
      ({ from, to, name }) => from?.kind === 'last' || to?.kind === 'last' || name === 'n' || name === 'N',
    )
    let next = await input.next()
    let stale = false
    let number = 0
    for (const command of this.#commands) command.inRange = false
    const advance = async (): Promise<Line | undefined> => {
      if (stale) next = await input.next()
      if (next.done) return undefined
      const line = next.value
      stale = line.ended && !readsAhead
      if (!stale) next = await input.next()
      number++
      return line
    }
    let space = ''
    let ended = true
    /** Set by D: the next cycle starts with the remaining pattern space instead of reading a line. */
    let again = false
    for (;;) {
      if (!again) {
        const line = await advance()
        if (!line) return undefined
        ;({ text: space, ended } = line)
      }
      again = false
      const pause = this.#context.work(0.003)
      if (pause) await pause
      let deleted = false
      let replaced = false
      let appended: string[] = []
      const put = async (text: string): Promise<void> => {
        await write(text + (ended || !next.done ? end : ''))
        owesEnd = !ended && next.done === true
      }
      const finish = async (): Promise<void> => {
        if (!this.#quiet && !deleted) await put(space)
        for (const text of appended) await write(text)
        appended = []
      }
      const matches = (address: Address): boolean => {
        if (address.kind === 'line') return number === address.number
        if (address.kind === 'last') return next.done === true
        if (address.kind === 'step')
          return address.step === 0
            ? number === address.first
            : number >= address.first && (number - address.first) % address.step === 0
        const pattern = address.pattern ?? this.#last
        this.#last = pattern
        return pattern?.test(space) ?? false
      }
      const selected = (command: SedCommand): boolean => {
        if (!command.from) return true
        if (!command.to) return matches(command.from)
        if (command.inRange) {
          const over =
            command.to.kind === 'count'
              ? number >= command.rangeEnd
              : command.to.kind === 'line'
                ? number >= command.to.number
                : matches(command.to)
          if (over) command.inRange = false
          return command.to.kind !== 'line' || number <= command.to.number
        }
        if (!matches(command.from) && !(command.from.kind === 'line' && command.from.number === 0 && number === 1))
          return false
        command.rangeEnd = command.to.kind === 'count' ? number + command.to.count : 0
        command.inRange =
          command.to.kind === 'count'
            ? command.to.count > 0
            : !(command.to.kind === 'line' && command.to.number <= number)
        return true
      }
      for (let at = 0; at < this.#commands.length && !deleted; at++) {
        const command = this.#commands[at]!
        checkTextLength(Math.max(space.length, this.#hold.length))
        checkItemCount(appended.length)
        const bytes = space.length + this.#hold.length + 32 * appended.length
        if (Math.abs(bytes - this.#heldBytes) > 65_536) {
          this.#context.growHeap(bytes - this.#heldBytes)
          this.#heldBytes = bytes
        }
        const due = this.#context.work(0.0005 + ('yl'.includes(command.name) ? space.length / 20_000 : 0))
        if (due) await due
        if (selected(command) === command.negated) {
          if (command.name === '{') at = command.target
          continue
        }
        switch (command.name) {
          case 's': {
            const pattern =
              command.pattern ??
              (this.#last && new MeteredRegExp(this.#last.source, `g${this.#last.flags.replace('g', '')}`))
            if (!pattern) break
            this.#last = new MeteredRegExp(pattern.source, pattern.flags.replace('g', ''))
            spend(0.002 + space.length / 1_000_000)
            let seen = 0
            let changed = false
            space = space.replace(pattern, (...found: unknown[]) => {
              const whole = found[0] as string
              seen++
              if (seen < command.nth || (!command.global && seen > command.nth)) return whole
              changed = true
              spend(0.001)
              return replacementOf(
                command.replacement,
                found.filter((each): each is string | undefined => typeof each === 'string' || each === undefined),
                isBusybox(this.#context),
              )
            })
            if (!changed) break
            replaced = true
            if (command.print) await put(space)
            if (command.text !== '') await this.#writeTo(command.text, ended ? space + end : space)
            break
          }
          case 'b':
            at = command.target
            break
          case 't':
            if (replaced) at = command.target
            replaced = false
            break
          case 'T':
            if (!replaced) at = command.target
            replaced = false
            break
          case 'd':
            deleted = true
            break
          case 'D':
            deleted = true
            if (space.includes('\n')) {
              space = space.slice(space.indexOf('\n') + 1)
              again = true
            }
            break
          case 'p':
            await put(space)
            break
          case 'P':
            await write(`${space.split('\n')[0]}\n`)
            break
          case 'l':
            await write(`${visible(space)}$\n`)
            break
          case '=':
            await write(`${number}\n`)
            break
          case 'q':
            await finish()
            return Number(command.text) || 0
          case 'Q':
            return Number(command.text) || 0
          case 'n':
          case 'N': {
            if (command.name === 'n' && !this.#quiet && !next.done) await put(space)
            const following = await advance()
            if (!following) {
              await finish()
              return 0
            }
            for (const text of appended.splice(0)) await write(text)
            space = command.name === 'n' ? following.text : concatenate(space, `\n${following.text}`)
            ended = following.ended
            break
          }
          case 'a':
            appended.push(`${command.text}\n`)
            break
          case 'i':
            await write(`${command.text}\n`)
            break
          case 'c':
            if (!command.to || !command.inRange || command.negated) await write(`${command.text}\n`)
            deleted = true
            break
          case 'r': {
            const path = this.#context.path(command.text)
            const inode = this.#context.files.find(path)
            const text = inode?.kind === 'file' ? this.#context.files.readExact(path) : ''
            if (text !== '') appended.push(isBusybox(this.#context) && !text.endsWith('\n') ? `${text}\n` : text)
            break
          }
          case 'w':
            await this.#writeTo(command.text, ended ? space + end : space)
            break
          case 'y':
            space = [...space].map((char) => command.replacement[command.text.indexOf(char)] ?? char).join('')
            break
          case 'h':
            this.#hold = space
            break
          case 'H':
            this.#hold = concatenate(this.#hold, `\n${space}`)
            break
          case 'g':
            space = this.#hold
            break
          case 'G':
            space = concatenate(space, `\n${this.#hold}`)
            break
          case 'x':
            ;[space, this.#hold] = [this.#hold, space]
            break
          case 'z':
            space = ''
            break
        }
      }
      await finish()
    }
  }
}

/** Escapes non-printable characters, as the l command does. */
const visible = (text: string): string =>
  splitBytes(text).replace(
    /[^ -[\]-~]/g,
    (char) =>
      ({ '\\': '\\\\', '\n': '\\n', '\t': '\\t', '\r': '\\r', '\x07': '\\a', '\b': '\\b', '\f': '\\f', '\v': '\\v' })[
        char
      ] ?? `\\${(char.charCodeAt(0) & 0xff).toString(8).padStart(3, '0')}`,
  )

/** Expands group references and the case conversions \U, \L, \u, \l and \E. `plain` disables the case conversions. */
function replacementOf(replacement: string, groups: readonly (string | undefined)[], plain: boolean): string {
  let result = ''
  let whole = ''
  let one = ''
  const put = (text: string): void => {
    let shown = whole === 'U' ? text.toUpperCase() : whole === 'L' ? text.toLowerCase() : text
    if (one !== '' && shown !== '') {
      shown = (one === 'u' ? shown[0]!.toUpperCase() : shown[0]!.toLowerCase()) + shown.slice(1)
      one = ''
    }
    result += shown
  }
  for (let index = 0; index < replacement.length; index++) {
    const char = replacement[index]!
    if (char === '&') put(groups[0] ?? '')
    else if (char === '\\') {
      const next = replacement[++index] ?? ''
      if (/\d/.test(next)) put(groups[Number(next)] ?? '')
      else if ('ULE'.includes(next) && next !== '' && !plain) whole = next === 'E' ? '' : next
      else if ((next === 'u' || next === 'l') && !plain) one = next
      else put(next === 'n' ? '\n' : next === 't' ? '\t' : next)
    } else put(char)
  }
  return result
}

/** Parses a sed script. `at` is the current offset. */
class SedParser {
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
