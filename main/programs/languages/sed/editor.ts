import { encodeBytes, splitBytes } from '../../../kernel/byte-text.ts'
import { checkItemCount, checkTextLength } from '../../../node/runtime/processes/budget/limits.ts'
import { spend } from '../../../node/runtime/processes/budget/operation.ts'
import type { OpenFile } from '../../../node/runtime/processes/open-file.ts'
import { openPath } from '../../../node/runtime/processes/open-path.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { FileError } from '../../../node/file-error.ts'
import { concatenate } from '../../lib/metered-values.ts'
import { linesOf, openInput, readText } from '../../lib/text-input.ts'
import { SedInput, type Source } from './input.ts'
import { expandReplacement } from './replacement.ts'
import { Selection } from './selection.ts'
import type { SedCommand, Substitution } from './syntax.ts'

export interface EditorSettings {
  readonly quiet: boolean
  readonly separator: string
  readonly busybox: boolean
  readonly view: (text: string) => string
}

/** The pattern space or the hold space. `ended` is false if its line had no separator. */
interface Space {
  text: string
  ended: boolean
}

/** How a command ends the cycle: as at the end of the script, as `d` or `D` does, or with an exit code. */
type CycleEnd = 'finish' | 'delete' | 'restart' | number

/** Writes lines. After one that has no separator, the separator is added only if more output follows. */
class Output {
  readonly #sink: (text: string) => Promise<void> | void
  readonly #separator: string
  #owesSeparator = false

  constructor(sink: (text: string) => Promise<void> | void, separator: string) {
    this.#sink = sink
    this.#separator = separator
  }

  write(text: string, owesSeparator = false): Promise<void> | void {
    const before = this.#owesSeparator ? this.#separator : ''
    this.#owesSeparator = owesSeparator
    return this.#sink(before + text)
  }

  line({ text, ended }: Space): Promise<void> | void {
    return this.write(ended ? text + this.#separator : text, !ended)
  }
}

export class StreamEditor {
  readonly #context: ProcessContext
  readonly #commands: readonly SedCommand[]
  readonly #settings: EditorSettings
  readonly #selection = new Selection()
  readonly #files = new Map<string, Output>()
  /** The files that `R` reads a line at a time. */
  readonly #lineFiles = new Map<string, ReturnType<typeof linesOf>>()
  readonly #stdout: Output
  #output: Output
  #input: SedInput
  #path = '-'
  #space: Space = { text: '', ended: true }
  #hold: Space = { text: '', ended: true }
  #appended: string[] = []
  #replaced = false
  #heldBytes = 0

  constructor(context: ProcessContext, commands: readonly SedCommand[], settings: EditorSettings) {
    this.#context = context
    this.#commands = commands
    this.#settings = settings
    this.#input = new SedInput([], settings.separator)
    this.#output = this.#stdout = new Output((text) => context.stdout.write(text), settings.separator)
  }

  get mayQuit(): boolean {
    return this.#commands.some(({ name }) => name === 'q' || name === 'Q')
  }

  /** Creates the files of `w`, which sed does even if nothing is written to them. Throws FileError. */
  openOutputs(): void {
    const context = this.#context
    const { separator } = this.#settings
    const toFile =
      (file: OpenFile) =>
      async (text: string): Promise<void> => {
        context.charge(0.002 + text.length / 500_000)
        await file.write(encodeBytes(text))
      }
    for (const { name, text: path } of this.#commands) {
      if (!'swW'.includes(name) || path === '' || this.#files.has(path)) continue
      const stream = path === '/dev/stdout' ? context.stdout : path === '/dev/stderr' ? context.stderr : undefined
      const sink = stream ? (text: string) => stream.write(text) : toFile(openPath(context, path, 'write'))
      this.#files.set(path, new Output(sink, separator))
    }
  }

  /** Runs the script on the sources as one stream. Returns an exit code if the script quit. */
  async run(sources: readonly Source[], sink?: (text: string) => void): Promise<number | undefined> {
    const { separator, quiet, busybox } = this.#settings
    this.#input = new SedInput(sources, separator)
    this.#output = sink ? new Output(sink, separator) : this.#stdout
    this.#selection.reset(this.#commands, !busybox)
    this.#lineFiles.clear()
    if (!busybox) this.#hold = { text: '', ended: true }
    for (let end: CycleEnd = 'finish'; end === 'restart' || (await this.#readLine(false));) {
      const pause = this.#context.work(0.003)
      if (pause) await pause
      end = await this.#cycle()
      if (typeof end === 'number') return end
      if (end === 'finish' && !quiet) await this.#output.line(this.#space)
      if (end !== 'restart' && this.#appended.length > 0) await this.#flushAppended()
    }
    return undefined
  }

  async #readLine(appends: boolean): Promise<boolean> {
    const line = await this.#input.next()
    if (!line) return false
    const text = this.#settings.view(line.text)
    this.#space = { text: appends ? this.#joined(this.#space.text, text) : text, ended: line.ended }
    this.#path = line.path
    this.#replaced = false
    return true
  }

  #joined(first: string, second: string): string {
    return concatenate(first, this.#settings.separator + second)
  }

  async #flushAppended(): Promise<void> {
    for (const text of this.#appended.splice(0)) await this.#output.write(text)
  }

  async #cycle(): Promise<CycleEnd> {
    for (let at = 0; at < this.#commands.length; at++) {
      const command = this.#commands[at]!
      const { name, from, to, substitution } = command
      const due = this.#charge(command)
      if (due) await due
      const isLast = (from?.kind === 'last' || to?.kind === 'last') && (await this.#input.isAtEnd())
      const position = { text: this.#space.text, number: this.#input.number, isLast }
      if (this.#selection.selects(command, position) === command.negated) {
        if (name === '{') at = command.target
      } else if ('btT'.includes(name)) {
        if (name === 'b' || this.#replaced === (name === 't')) at = command.target
        if (name !== 'b') this.#replaced = false
      } else if (substitution) {
        if (!this.#substitute(substitution)) continue
        if (substitution.print) await this.#output.line(this.#space)
        if (command.text !== '') await this.#files.get(command.text)!.line(this.#space)
      } else if (!this.#edit(command)) {
        const end = await this.#transfer(command)
        if (end !== undefined) return end
      }
    }
    return 'finish'
  }

  /** Accounts for a command's memory and time. Returns a promise if the process must yield first. */
  #charge(command: SedCommand): ReturnType<ProcessContext['work']> {
    const [space, hold] = [this.#space.text.length, this.#hold.text.length]
    checkTextLength(Math.max(space, hold))
    checkItemCount(this.#appended.length)
    const bytes = space + hold + 32 * this.#appended.length
    if (Math.abs(bytes - this.#heldBytes) > 65_536) {
      this.#context.growHeap(bytes - this.#heldBytes)
      this.#heldBytes = bytes
    }
    return this.#context.work(0.0005 + ('yl'.includes(command.name) ? space / 20_000 : 0))
  }

  /** Returns whether anything was replaced. */
  #substitute({ pattern, replacement, global, nth }: Substitution): boolean {
    spend(0.002 + this.#space.text.length / 1_000_000)
    const expand = (found: RegExpExecArray): string => {
      spend(0.001)
      return expandReplacement(replacement, found)
    }
    const result = this.#selection.use(pattern).replace(this.#space.text, expand, nth, global ? Infinity : nth)
    if (result === undefined) return false
    this.#space.text = result
    this.#replaced = true
    return true
  }

  /** Runs the command if it needs no input or output. */
  #edit({ name, text, mapping }: SedCommand): boolean {
    const [space, hold] = [this.#space, this.#hold]
    if (mapping) space.text = Array.from(space.text, (character) => mapping.get(character) ?? character).join('')
    else if (name === 'a') this.#appended.push(text)
    else if (name === 'h') this.#hold = { ...space }
    else if (name === 'H') hold.text = this.#joined(hold.text, space.text)
    else if (name === 'g') this.#space = { ...hold }
    else if (name === 'G') space.text = this.#joined(space.text, hold.text)
    else if (name === 'x') [this.#space, this.#hold] = [hold, space]
    else if (name === 'z') space.text = ''
    else return name === '{'
    return true
  }

  /** Runs a command that reads, writes or ends the cycle. */
  async #transfer(command: SedCommand): Promise<CycleEnd | undefined> {
    const { name, text } = command
    const { separator, quiet } = this.#settings
    const [space, output] = [this.#space, this.#output]
    const firstEnd = 'DPW'.includes(name) ? space.text.indexOf(separator) : -1
    const part = firstEnd < 0 ? space : { text: space.text.slice(0, firstEnd), ended: true }
    switch (name) {
      case 'd':
      case 'D':
        space.text = space.text.slice(firstEnd + 1)
        return firstEnd < 0 ? 'delete' : 'restart'
      case 'c':
        if (!this.#selection.isInRange(command)) await output.write(text)
        return 'delete'
      case 'q':
        if (!quiet) await output.line(space)
        if (!this.#settings.busybox) this.#appended.unshift('')
        await this.#flushAppended()
        return Number(text) % 256
      case 'Q':
        return Number(text) % 256
      case 'n':
      case 'N':
        if (await this.#input.isAtEnd()) return 'finish'
        if (name === 'n' && !quiet) await output.line(space)
        await this.#flushAppended()
        await this.#readLine(name === 'N')
        break
      case 'p':
      case 'P':
        await output.line(part)
        break
      case 'w':
      case 'W':
        await this.#files.get(text)!.line(part)
        break
      case 'r':
      case 'R':
        await this.#appendFile(command)
        break
      case 'l':
        await output.write(listed(space.text, text === '' ? 70 : Number(text)) + separator)
        break
      case 'i':
        await output.write(text)
        break
      default:
        await output.write(`${name === 'F' ? this.#path : this.#input.number}${separator}`)
    }
    return undefined
  }

  async #appendFile({ name, text: given }: SedCommand): Promise<void> {
    const { separator, busybox } = this.#settings
    const path = given === '/dev/stdin' ? '-' : given
    try {
      if (name === 'r') {
        const text = await readText(openInput(this.#context, path))
        this.#appended.push(busybox && /[^\n]$/.test(text) ? `${text}\n` : text)
        return
      }
      if (!this.#lineFiles.has(path)) this.#lineFiles.set(path, linesOf(openInput(this.#context, path), separator))
      const { done, value } = await this.#lineFiles.get(path)!.next()
      if (!done) this.#appended.push(value.ended ? value.text + separator : value.text)
    } catch (error) {
      // sed treats a file that it cannot read as empty.
      if (!(error instanceof FileError)) throw error
    }
  }
}

const listEscapes: Readonly<Record<string, string>> = {
  '\\': '\\\\',
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
}

/** The output of `l`: unprintable bytes escaped, and lines folded at `width` unless it is 0. */
function listed(text: string, width: number): string {
  let result = ''
  let column = 0
  for (const byte of splitBytes(text)) {
    const isPrintable = byte >= ' ' && byte <= '~'
    const shown =
      listEscapes[byte] ?? (isPrintable ? byte : `\\${(byte.charCodeAt(0) & 0xff).toString(8).padStart(3, '0')}`)
    if (width > 0 && column + shown.length >= width) [result, column] = [`${result}\\\n`, 0]
    result += shown
    column += shown.length
  }
  return `${result}$`
}
