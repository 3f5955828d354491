import { FileError } from '../../node/file-error.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { forEachInput, printError, nameOf, openInput, readText } from '../lib/text-input.ts'
import { isPiped } from './child-shell.ts'
import { Keyboard } from './keyboard.ts'
import { Screen, visible } from './screen.ts'
import { refusal } from '../lib/option-scan.ts'
import { readOptions } from '../lib/options.ts'
import { lessOptions, moreOptions } from './options.ts'
import { extended } from '../lib/regexp/dialects.ts'
import type { Pattern } from '../lib/regexp/pattern.ts'
import { posixPattern } from '../lib/regexp/posix.ts'

/**
 * less and more. If the output is not a terminal, they copy their input as cat does. A pipe is read to its end first.
 * Not modelled: marks, tags, switching between files (they are concatenated) and `F`.
 */
export const pager: Program = async (context) => {
  const name = nameOf(context)
  const { terminal } = context
  const { flags, operands } = await readOptions(context, name === 'more' ? moreOptions : lessOptions)
  const paths = operands.filter((word) => !word.startsWith('+'))
  if (!terminal || !context.descriptors[1]?.terminal)
    return forEachInput(context, paths, async (reader) => {
      for (let bytes = await reader.read(); bytes; bytes = await reader.read()) await context.stdout.write(bytes)
    })
  const start = operands.find((word) => word.startsWith('+'))
  if (start !== undefined && (name === 'more' || !/^\+(G$|\/|\d)/.test(start))) throw refusal(context, start)
  if (paths.length === 0 && !isPiped(context)) {
    await context.stderr.write(
      name === 'more'
        ? "more: bad usage\nTry 'more --help' for more information.\n"
        : 'Missing filename ("less --help" for help)\n',
    )
    return 1
  }
  let text = ''
  for (const path of paths.length > 0 ? paths : ['-']) {
    try {
      if (context.files.find(context.path(path))?.kind === 'directory') {
        await context.stderr.write(name === 'more' ? `\n*** ${path}: directory ***\n\n` : `${path} is a directory\n`)
        return 1
      }
      text += await readText(openInput(context, path))
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      if (name === 'more') await printError(context, `cannot open ${path}: ${error.message}`)
      else await context.stderr.write(`${path}: ${error.message}\n`)
      return 1
    }
  }
  const lines = text.replace(/\n$/, '').split('\n')
  const keys = new Keyboard(terminal, context)
  if (name === 'more') return more(context, keys, lines)

  if (flags.has('F') && lines.length < terminal.rows) {
    await context.stdout.write(text)
    return 0
  }
  const less = new Less(context, keys, new Screen(context, terminal), lines, {
    numbers: flags.has('N'),
    ignoreCase: flags.has('i') || flags.has('I'),
    file: paths[0] ?? '',
  })
  return less.run(start)
}

/** more: prints one screenful at a time and waits for a key. Exits at the end of the text. */
async function more(context: ProcessContext, keys: Keyboard, lines: readonly string[]): Promise<number> {
  const terminal = context.terminal!
  let room = terminal.rows - 1
  for (let at = 0; at < lines.length; at++) {
    if (room === 0) {
      await context.stdout.write(`\x1b[7m--More--(${Math.floor((at * 100) / lines.length)}%)\x1b[m`)
      terminal.raw = true
      for (;;) {
        const key = await keys.next()
        if (key === undefined || key === 'q' || key === '\x03') room = -1
        else if (key === ' ' || key === 'f' || key === 'PageDown') room = terminal.rows - 1
        else if (key === 'Enter' || key === 'j' || key === 'Down') room = 1
        else continue
        break
      }
      terminal.raw = false
      await context.stdout.write('\r\x1b[K')
      if (room < 0) return 0
    }
    room--
    await context.stdout.write(`${lines[at]}\n`)
  }
  return 0
}

interface LessOptions {
  readonly numbers: boolean
  readonly ignoreCase: boolean
  readonly file: string
}

class Less {
  readonly #context: ProcessContext
  readonly #keys: Keyboard
  readonly #screen: Screen
  readonly #lines: readonly string[]
  #options: LessOptions
  #top = 0
  #left = 0
  #message: string
  #pattern: Pattern | undefined
  #forward = true
  #typing: string | undefined

  constructor(context: ProcessContext, keys: Keyboard, screen: Screen, lines: readonly string[], options: LessOptions) {
    this.#context = context
    this.#keys = keys
    this.#screen = screen
    this.#lines = lines
    this.#options = options
    this.#message = options.file
  }

  get #height(): number {
    return Math.max(1, this.#screen.rows - 1)
  }

  get #last(): number {
    return Math.max(0, this.#lines.length - this.#height)
  }

  async run(start: string | undefined): Promise<number> {
    await this.#screen.open()
    this.#context.onSignal('WINCH', () => void this.#screen.clear().then(() => this.#draw()))
    if (start === '+G') this.#top = this.#last
    else if (start?.startsWith('+/')) this.#search(start.slice(2), true)
    else if (start !== undefined && /^\+\d+/.test(start))
      this.#top = Math.min(this.#last, Number(/\d+/.exec(start)![0]) - 1)
    let digits = ''
    for (;;) {
      if (!this.#keys.waiting) await this.#draw()
      const key = await this.#keys.next()
      this.#message = ''
      if (key === undefined || key === 'q' || key === 'Q' || (key === 'Z' && (await this.#keys.next()) === 'Z')) break
      if (/^\d$/.test(key)) {
        digits += key
        continue
      }
      const count = digits === '' ? undefined : Number(digits)
      digits = ''
      if (key === ':') {
        const typed = await this.#ask(':')
        if (typed?.startsWith('q')) break
      } else await this.#key(key, count)
    }
    await this.#screen.close()
    return 0
  }

  async #key(key: string, count: number | undefined): Promise<void> {
    const page = this.#height
    const to = (top: number): void => {
      this.#top = Math.max(0, Math.min(Math.max(this.#last, this.#top), top))
    }
    switch (key) {
      case ' ':
      case 'f':
      case 'PageDown':
      case '\x06':
      case '\x16':
        return to(this.#top + (count ?? page))
      case 'b':
      case 'PageUp':
      case '\x02':
        return to(this.#top - (count ?? page))
      case 'd':
      case '\x04':
        return to(this.#top + (count ?? Math.floor(page / 2)))
      case 'u':
      case '\x15':
        return to(this.#top - (count ?? Math.floor(page / 2)))
      case 'Enter':
      case 'j':
      case 'e':
      case 'Down':
      case '\x0e':
        return to(this.#top + (count ?? 1))
      case 'k':
      case 'y':
      case 'Up':
      case '\x10':
        return to(this.#top - (count ?? 1))
      case 'g':
      case '<':
      case 'Home':
        return to((count ?? 1) - 1)
      case 'G':
      case '>':
      case 'End':
        return to(count === undefined ? this.#last : count - 1)
      case 'Right':
        this.#left += Math.floor(this.#screen.columns / 2)
        return
      case 'Left':
        this.#left = Math.max(0, this.#left - Math.floor(this.#screen.columns / 2))
        return
      case '/':
      case '?': {
        const typed = await this.#ask(key)
        if (typed !== undefined) this.#search(typed, key === '/')
        return
      }
      case 'n':
        return this.#search('', this.#forward)
      case 'N':
        return this.#next(!this.#forward)
      case '-': {
        const option = await this.#keys.next()
        if (option === 'N' || option === 'n') this.#options = { ...this.#options, numbers: !this.#options.numbers }
        else if (option === 'i' || option === 'I')
          this.#options = { ...this.#options, ignoreCase: !this.#options.ignoreCase }
        return
      }
      case '\x1a':
        await this.#screen.close()
        await this.#context.suspend()
        return this.#screen.open()
      case '\x0c':
      case 'r':
        return this.#screen.clear()
      case '=':
      case '\x07':
        this.#message = `${this.#options.file} lines ${this.#top + 1}-${Math.min(this.#lines.length, this.#top + page)}/${this.#lines.length}`
        return
      default:
        return
    }
  }

  #search(pattern: string, forward: boolean): void {
    if (pattern !== '') {
      try {
        const ignoreCase = this.#options.ignoreCase && pattern === pattern.toLowerCase()
        this.#pattern = posixPattern(pattern, extended, { ignoreCase, utf8: true })
      } catch {
        this.#message = 'Invalid pattern'
        return
      }
      this.#forward = forward
    }
    this.#next(forward)
  }

  #next(forward: boolean): void {
    if (!this.#pattern) {
      this.#message = 'No previous regular expression'
      return
    }
    const step = forward ? 1 : -1
    for (let row = this.#top + step; row >= 0 && row < this.#lines.length; row += step) {
      if (!this.#pattern.test(this.#lines[row]!)) continue
      this.#top = row
      return
    }
    this.#message = 'Pattern not found  (press RETURN)'
  }

  async #ask(prompt: string): Promise<string | undefined> {
    let typed = ''
    try {
      for (;;) {
        this.#typing = prompt + typed
        if (!this.#keys.waiting) await this.#draw()
        const key = await this.#keys.next()
        if (key === 'Enter') return typed
        if (key === undefined || key === 'Escape' || key === '\x03' || (key === 'Backspace' && typed === ''))
          return undefined
        if (key === 'Backspace') typed = typed.slice(0, -1)
        else if (key.length === 1 && key >= ' ') typed += key
      }
    } finally {
      this.#typing = undefined
    }
  }

  async #draw(): Promise<void> {
    const rows: string[] = []
    const { columns } = this.#screen
    const marked = ([found]: RegExpExecArray): string => (found === '' ? '' : `\x1b[7m${found}\x1b[27m`)
    for (let row = this.#top; row < this.#top + this.#height; row++) {
      const line = this.#lines[row]
      if (line === undefined) {
        rows.push('~')
        continue
      }
      const number = this.#options.numbers ? `${String(row + 1).padStart(7)} ` : ''
      const text = visible(line.replace(/\x1b\[[0-9;]*m/g, '')).slice(this.#left, this.#left + columns - number.length)
      rows.push(number + (this.#pattern?.replace(text, marked) ?? text))
    }
    const atEnd = this.#top + this.#height >= this.#lines.length
    const bottom =
      this.#typing ??
      (this.#message !== ''
        ? `\x1b[7m${this.#message}${atEnd && this.#message === this.#options.file ? ' (END)' : ''}\x1b[27m`
        : atEnd
          ? '\x1b[7m(END)\x1b[27m'
          : ':')
    rows.push(bottom)
    await this.#screen.draw(
      rows,
      this.#screen.rows - 1,
      Math.min(columns - 1, bottom.replace(/\x1b\[\d+m/g, '').length),
    )
  }
}
