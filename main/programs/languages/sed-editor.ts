import { encodeBytes, splitBytes } from '../../kernel/byte-text.ts'
import { openPath } from '../../node/runtime/processes/open-path.ts'
import type { OpenFile } from '../../node/runtime/processes/open-file.ts'
import type { ByteReader, ProcessContext } from '../../node/runtime/processes/program.ts'
import { isBusybox } from '../lib/distribution.ts'
import { localeView } from '../lib/locale.ts'
import { linesOf } from '../lib/text-input.ts'
import { MeteredRegExp } from '../lib/regexp/metered-regexp.ts'
import { checkItemCount, checkTextLength } from '../../node/runtime/processes/budget/limits.ts'
import { concatenate } from '../lib/metered-values.ts'
import { spend } from '../../node/runtime/processes/budget/operation.ts'
import type { Address, SedCommand } from './sed-parser.ts'

interface Line {
  readonly text: string
  readonly ended: boolean
}

export class StreamEditor {
  readonly #context: ProcessContext
  readonly #commands: readonly SedCommand[]
  readonly #quiet: boolean
  readonly #separator: string
  readonly #outputs = new Map<string, OpenFile>()
  #last: RegExp | undefined
  #space = ''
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
    let ended = true
    /** Set by D: the next cycle starts with the remaining pattern space instead of reading a line. */
    let again = false
    for (;;) {
      if (!again) {
        const line = await advance()
        if (!line) return undefined
        this.#space = line.text
        ended = line.ended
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
        if (!this.#quiet && !deleted) await put(this.#space)
        for (const text of appended) await write(text)
        appended = []
      }
      for (let at = 0; at < this.#commands.length && !deleted; at++) {
        const command = this.#commands[at]!
        const due = this.#charge(command, appended)
        if (due) await due
        if (this.#selects(command, number, next.done === true) === command.negated) {
          if (command.name === '{') at = command.target
          continue
        }
        switch (command.name) {
          case 's': {
            if (!this.#substitute(command)) break
            replaced = true
            if (command.print) await put(this.#space)
            if (command.text !== '') await this.#writeTo(command.text, ended ? this.#space + end : this.#space)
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
            if (this.#space.includes('\n')) {
              this.#space = this.#space.slice(this.#space.indexOf('\n') + 1)
              again = true
            }
            break
          case 'p':
            await put(this.#space)
            break
          case 'P':
            await write(`${this.#space.split('\n')[0]}\n`)
            break
          case 'l':
            await write(`${visible(this.#space)}$\n`)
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
            if (command.name === 'n' && !this.#quiet && !next.done) await put(this.#space)
            const following = await advance()
            if (!following) {
              await finish()
              return 0
            }
            for (const text of appended.splice(0)) await write(text)
            this.#space = command.name === 'n' ? following.text : concatenate(this.#space, `\n${following.text}`)
            ended = following.ended
            break
          }
          case 'i':
            await write(`${command.text}\n`)
            break
          case 'c':
            if (!command.to || !command.inRange || command.negated) await write(`${command.text}\n`)
            deleted = true
            break
          case 'w':
            await this.#writeTo(command.text, ended ? this.#space + end : this.#space)
            break
          default:
            this.#edit(command, appended)
        }
      }
      await finish()
    }
  }

  #matches(address: Address, number: number, isLast: boolean): boolean {
    if (address.kind === 'line') return number === address.number
    if (address.kind === 'last') return isLast
    if (address.kind === 'step')
      return address.step === 0
        ? number === address.first
        : number >= address.first && (number - address.first) % address.step === 0
    const pattern = address.pattern ?? this.#last
    this.#last = pattern
    return pattern?.test(this.#space) ?? false
  }

  /** Whether the command's addresses select this line. Opens and closes its range. */
  #selects(command: SedCommand, number: number, isLast: boolean): boolean {
    if (!command.from) return true
    if (!command.to) return this.#matches(command.from, number, isLast)
    if (command.inRange) {
      const over =
        command.to.kind === 'count'
          ? number >= command.rangeEnd
          : command.to.kind === 'line'
            ? number >= command.to.number
            : this.#matches(command.to, number, isLast)
      if (over) command.inRange = false
      return command.to.kind !== 'line' || number <= command.to.number
    }
    if (
      !this.#matches(command.from, number, isLast) &&
      !(command.from.kind === 'line' && command.from.number === 0 && number === 1)
    )
      return false
    command.rangeEnd = command.to.kind === 'count' ? number + command.to.count : 0
    command.inRange =
      command.to.kind === 'count' ? command.to.count > 0 : !(command.to.kind === 'line' && command.to.number <= number)
    return true
  }

  /** Accounts for a command's memory and time. Returns a promise if the process must yield first. */
  #charge(command: SedCommand, appended: readonly string[]): ReturnType<ProcessContext['work']> {
    checkTextLength(Math.max(this.#space.length, this.#hold.length))
    checkItemCount(appended.length)
    const bytes = this.#space.length + this.#hold.length + 32 * appended.length
    if (Math.abs(bytes - this.#heldBytes) > 65_536) {
      this.#context.growHeap(bytes - this.#heldBytes)
      this.#heldBytes = bytes
    }
    return this.#context.work(0.0005 + ('yl'.includes(command.name) ? this.#space.length / 20_000 : 0))
  }

  /** Runs an s command, and returns whether it replaced anything. */
  #substitute(command: SedCommand): boolean {
    const pattern =
      command.pattern ?? (this.#last && new MeteredRegExp(this.#last.source, `g${this.#last.flags.replace('g', '')}`))
    if (!pattern) return false
    this.#last = new MeteredRegExp(pattern.source, pattern.flags.replace('g', ''))
    spend(0.002 + this.#space.length / 1_000_000)
    let seen = 0
    let changed = false
    this.#space = this.#space.replace(pattern, (...found: unknown[]) => {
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
    return changed
  }

  /** Runs a command that neither writes nor jumps. */
  #edit(command: SedCommand, appended: string[]): void {
    switch (command.name) {
      case 'a':
        appended.push(`${command.text}\n`)
        break
      case 'r': {
        const path = this.#context.path(command.text)
        const inode = this.#context.files.find(path)
        const text = inode?.kind === 'file' ? this.#context.files.readExact(path) : ''
        if (text !== '') appended.push(isBusybox(this.#context) && !text.endsWith('\n') ? `${text}\n` : text)
        break
      }
      case 'y':
        this.#space = [...this.#space].map((char) => command.replacement[command.text.indexOf(char)] ?? char).join('')
        break
      case 'h':
        this.#hold = this.#space
        break
      case 'H':
        this.#hold = concatenate(this.#hold, `\n${this.#space}`)
        break
      case 'g':
        this.#space = this.#hold
        break
      case 'G':
        this.#space = concatenate(this.#space, `\n${this.#hold}`)
        break
      case 'x':
        ;[this.#space, this.#hold] = [this.#hold, this.#space]
        break
      case 'z':
        this.#space = ''
        break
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
