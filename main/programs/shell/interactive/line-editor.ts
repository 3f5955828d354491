import type { Moment } from '../../../../preload/contract/terminal-marks.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import type { Terminal } from '../../../node/runtime/processes/terminal.ts'
import { historyLimit, historyWords } from './history-file.ts'
import { KeyReader } from './key-reader.ts'
import { LineBuffer } from './line-buffer.ts'
import { LineDisplay } from './line-display.ts'
import { commandOf, prefixKey, type LineCommand } from './line-keys.ts'

/** The user cancelled the line with Ctrl-C. */
export const lineCancelled = Symbol('cancelled')
/** The user pressed Ctrl-D on an empty line, or the terminal hung up. */
export const endOfInput = Symbol('end of input')

type Outcome = string | typeof lineCancelled | typeof endOfInput

/** The result of Tab completion: text to insert at the cursor, or choices to list if there is nothing to insert. */
export interface Completion {
  readonly insert: string
  readonly choices: readonly string[]
}

export interface LineOptions {
  /** Asks the terminal to mark pasted text, which is then inserted and not read as keys. */
  readonly bracketedPaste?: boolean
  /** Marks the start of the prompt's last row, each time that is drawn anew. */
  readonly mark?: Moment
  complete?(beforeCursor: string): Promise<Completion>
  /** Handles Ctrl-X Ctrl-E: opens the line in an external editor and returns the edited text. */
  edit?(line: string): Promise<string>
}

const pasteModeOn = '\x1b[?2004h'
const pasteModeOff = '\x1b[?2004l'
const killRingMax = 10
const countMax = 1_000
const kills: readonly (LineCommand | undefined)[] = [
  'kill-line',
  'unix-line-discard',
  'unix-word-rubout',
  'kill-word',
  'backward-kill-word',
]

/** Reads lines from a terminal as readline does. The keys are in `line-keys.ts`. */
export class LineEditor {
  readonly #context: ProcessContext
  readonly #terminal: Terminal
  readonly #history: string[]
  readonly #keys: KeyReader
  readonly #display: LineDisplay
  /** Killed (cut) text, most recent first. */
  readonly #killRing: string[] = []
  /** Edited lines by history index. The new line's index is one past the last history entry. */
  readonly #lines = new Map<number, LineBuffer>()
  #place = 0
  #prompt = ''
  /** Restores the terminal for the command that runs next. */
  #leaveMode = ''
  #previous: LineCommand | undefined
  #mark = 0
  /** Whether the last kill command removed any text. */
  #killed = false
  /** The length of the last yank. */
  #yanked = 0
  #lastArgument = { back: 0, word: -1, inserted: false }
  #lastSearch = ''

  constructor(context: ProcessContext, terminal: Terminal, history: string[] = []) {
    this.#history = history
    this.#context = context
    this.#terminal = terminal
    this.#keys = new KeyReader(context)
    this.#display = new LineDisplay(terminal)
  }

  remember(line: string): void {
    if (this.#history.at(-1) === line) return
    this.#history.push(line)
    if (this.#history.length > historyLimit) this.#history.shift()
  }

  async readLine(prompt: string, options: LineOptions = {}): Promise<Outcome> {
    this.#terminal.raw = true
    this.#lines.clear()
    this.#place = this.#history.length
    this.#previous = undefined
    this.#mark = 0
    this.#prompt = prompt.slice(prompt.lastIndexOf('\n') + 1)
    try {
      this.#display.reset()
      this.#display.append(this.#prompt)
      const text = options.bracketedPaste ? pasteModeOn + prompt : prompt
      await this.#context.write(2, text, options.mark && [[text.length - this.#prompt.length, 0, options.mark]])
      this.#leaveMode = options.bracketedPaste ? pasteModeOff : ''
      for (;;) {
        const outcome = await this.#handle(await this.#keys.key(), options)
        if (outcome !== undefined) return outcome
        const line = this.#line
        if (options.mark)
          this.#terminal.mark({ type: 'line', text: line.text(), cursor: line.text(0, line.cursor).length })
      }
    } finally {
      this.#terminal.raw = false
    }
  }

  get #line(): LineBuffer {
    let line = this.#lines.get(this.#place)
    if (!line) this.#lines.set(this.#place, (line = new LineBuffer(this.#history[this.#place])))
    return line
  }

  /**
   * Reads the rest of the key sequence that starts with `first` and runs its command. Returns an outcome if that ends
   * the line.
   */
  async #handle(first: string | undefined, options: LineOptions): Promise<Outcome | undefined> {
    let key = first
    let digits = ''
    // Alt plus a digit starts a numeric argument (a repeat count).
    while (key !== undefined && /^\p{Cc}?\d$/u.test(key) && (digits !== '' || key.length === 2)) {
      digits += key.at(-1)
      key = await this.#keys.key()
    }
    if (key === prefixKey) {
      const second = await this.#keys.key()
      key = second === '\x03' ? second : second && key + second
    }
    if (key === undefined) return endOfInput
    const command = commandOf(key)
    const count = digits === '' ? undefined : Math.min(countMax, Number(digits))
    const line = this.#line
    switch (command) {
      case 'insert-comment':
        line.replace(0, 0, '#')
        await this.#redraw()
        return this.#leave('\n', line.text())
      case 'accept-line':
        return this.#leave('\n', line.text())
      case 'interrupt':
        return this.#leave('^C\n', lineCancelled)
      case 'edit-and-execute-command':
        if (!options.edit) return undefined
        await this.#leave('\n', '')
        this.#terminal.raw = false
        return options.edit(line.text())
      case 'reverse-search-history':
      case 'forward-search-history': {
        const ending = await this.#search(command === 'reverse-search-history' ? -1 : 1)
        this.#previous = command
        return ending === '' ? undefined : this.#handle(ending, options)
      }
      case 'complete':
        await this.#complete(options)
        break
      case 'clear-screen':
        this.#display.reset()
        await this.#write('\x1b[H\x1b[2J')
        if (options.mark) this.#terminal.mark(options.mark)
        await this.#redraw()
        break
      case 'suspend':
        // Ctrl-Z: a shell ignores SIGTSTP, but a client such as redis-cli is suspended.
        if (this.#context.ignores('TSTP')) break
        await this.#context.suspend()
        this.#terminal.raw = true
        this.#display.reset()
        await this.#redraw()
        break
      case 'quoted-insert':
        line.insert((await this.#keys.character()) ?? '')
        await this.#redraw()
        break
      case 'bracketed-paste-begin': {
        const text = await this.#keys.pastedText()
        if (text === undefined) return this.#leave('^C\n', lineCancelled)
        const atEnd = line.cursor === line.length
        line.insert(text, true)
        await (atEnd ? this.#write(this.#display.append(visible(text))) : this.#redraw())
        break
      }
      case undefined:
        break
      default:
        if (command === 'end-of-file' && line.length === 0) return this.#leave('\n', endOfInput)
        await this.#editAndShow(command, key, count)
    }
    this.#previous = command
    return undefined
  }

  async #editAndShow(command: LineCommand, key: string, count: number | undefined): Promise<void> {
    const line = this.#line
    const atEnd = line.cursor === line.length && count === undefined
    const erasesAscii = command === 'backward-delete-char' && /^[ -~]$/.test(line.characters.at(-1) ?? '')
    if (command === 'yank-last-arg') this.#yankLastArgument(count)
    else
      for (let round = 0; round < (count ?? 1); round++) {
        this.#edit(command, key)
        this.#previous = command
      }
    if (atEnd && command === 'self-insert') return this.#write(this.#display.append(visible(key)))
    if (atEnd && erasesAscii && this.#display.canBackspace) return this.#write(this.#display.backspace())
    return this.#redraw()
  }

  #edit(command: LineCommand, key: string): void {
    const line = this.#line
    const { cursor, length } = line
    switch (command) {
      case 'self-insert':
        return line.insert(key)
      case 'beginning-of-line':
        return line.moveTo(0)
      case 'end-of-line':
        return line.moveTo(length)
      case 'backward-char':
        return line.moveTo(cursor - 1)
      case 'forward-char':
        return line.moveTo(cursor + 1)
      case 'backward-word':
        return line.moveTo(line.wordStart())
      case 'forward-word':
        return line.moveTo(line.wordEnd())
      case 'exchange-point-and-mark':
        line.moveTo(this.#mark)
        return void (this.#mark = cursor)
      case 'end-of-file':
      case 'delete-char':
        return void line.replace(cursor, Math.min(length, cursor + 1), '')
      case 'backward-delete-char':
        return void line.replace(Math.max(0, cursor - 1), cursor, '')
      case 'delete-horizontal-space':
        return line.deleteBlanksAround()
      case 'kill-line':
        return this.#kill(length)
      case 'unix-line-discard':
        return this.#kill(0)
      case 'unix-word-rubout':
        return this.#kill(line.blankWordStart())
      case 'kill-word':
        return this.#kill(line.wordEnd())
      case 'backward-kill-word':
        return this.#kill(line.wordStart())
      case 'yank':
        return this.#yank(cursor)
      case 'yank-pop':
        if (this.#previous !== 'yank' && this.#previous !== 'yank-pop') return void (this.#yanked = 0)
        if (this.#yanked === 0) return
        this.#killRing.push(this.#killRing.shift()!)
        return this.#yank(cursor - this.#yanked)
      case 'transpose-chars':
        return line.transposeCharacters()
      case 'transpose-words':
        return line.transposeWords()
      case 'upcase-word':
        return line.changeCase('upper')
      case 'downcase-word':
        return line.changeCase('lower')
      case 'capitalize-word':
        return line.changeCase('capital')
      case 'undo':
        return void line.undo()
      case 'revert-line':
        while (line.undo());
        return
      case 'previous-history':
        return this.#recall(this.#place - 1)
      case 'next-history':
        return this.#recall(this.#place + 1)
      case 'beginning-of-history':
        return this.#recall(0)
      case 'end-of-history':
        return this.#recall(this.#history.length)
      default:
    }
  }

  #recall(place: number): void {
    if (place < 0 || place > this.#history.length || place === this.#place) return
    this.#place = place
    this.#line.moveTo(Infinity)
  }

  /** Kills (cuts) the text between the cursor and `to`. Consecutive kills join into one kill ring entry. */
  #kill(to: number): void {
    const line = this.#line
    const backward = to < line.cursor
    const continues = kills.includes(this.#previous) && this.#killed
    const text = line.replace(Math.min(to, line.cursor), Math.max(to, line.cursor), '')
    this.#killed = text !== ''
    if (text === '') return
    const before = continues ? this.#killRing.shift()! : ''
    this.#killRing.unshift(backward ? text + before : before + text)
    this.#killRing.length = Math.min(this.#killRing.length, killRingMax)
  }

  #yank(from: number): void {
    const text = this.#killRing[0] ?? ''
    this.#line.replace(from, this.#line.cursor, text)
    this.#yanked = [...text].length
  }

  /**
   * Inserts the previous command's last word. Each repeat goes one command further back, and `count` selects another
   * word.
   */
  #yankLastArgument(count: number | undefined): void {
    const repeated = this.#previous === 'yank-last-arg'
    if (repeated && this.#lastArgument.inserted) this.#line.undo()
    const back = repeated ? this.#lastArgument.back + 1 : 1
    const word = repeated ? this.#lastArgument.word : (count ?? -1)
    const text = historyWords(this.#history[this.#place - back] ?? '').at(word) ?? ''
    this.#line.insert(text, true)
    this.#lastArgument = { back, word, inserted: text !== '' }
  }

  /** Incremental history search. Returns the key that ended the search, or '' if that key needs no further handling. */
  async #search(firstStep: 1 | -1): Promise<string | undefined> {
    const start = { place: this.#place, cursor: this.#line.cursor }
    let step = firstStep
    let wanted = ''
    let failed = false
    for (;;) {
      const label = `(${failed ? 'failed ' : ''}${step < 0 ? 'reverse-' : ''}i-search)\`${visible(wanted)}': `
      await this.#redraw(label)
      const key = await this.#keys.key(true)
      const command = key === undefined ? undefined : commandOf(key)
      if (command === 'reverse-search-history' || command === 'forward-search-history') {
        const next = command === 'reverse-search-history' ? -1 : 1
        const skip = wanted !== '' && next === step
        step = next
        wanted ||= this.#lastSearch
        failed = !this.#find(wanted, step, skip)
      } else if (command === 'bracketed-paste-begin') {
        wanted += (await this.#keys.pastedText()) ?? ''
        failed = !this.#find(wanted, step, false)
      } else if (command === 'backward-delete-char' || command === 'self-insert') {
        wanted = command === 'self-insert' ? wanted + key : [...wanted].slice(0, -1).join('')
        failed = !this.#find(wanted, step, false)
      } else {
        if (command === 'abort') {
          this.#place = start.place
          this.#line.moveTo(start.cursor)
        } else if (wanted !== '') this.#lastSearch = wanted
        await this.#redraw()
        return command === 'abort' || key === '\x1b' || key === '\n' ? '' : key
      }
    }
  }

  /** Moves to the nearest history match in the direction of `step`. With `skip`, a match at the cursor is ignored. */
  #find(wanted: string, step: 1 | -1, skip: boolean): boolean {
    if (wanted === '') return true
    const current = this.#line.text()
    const from = this.#line.text(0, this.#line.cursor).length + (skip ? step : 0)
    for (let place = this.#place; place >= 0 && place <= this.#history.length; place += step) {
      const text = this.#lines.get(place)?.text() ?? this.#history[place] ?? ''
      const here = place === this.#place
      if (here ? from < 0 : text === current) continue
      const at = step < 0 ? text.lastIndexOf(wanted, here ? from : Infinity) : text.indexOf(wanted, here ? from : 0)
      if (at < 0) continue
      this.#place = place
      this.#line.moveTo([...text.slice(0, at)].length)
      return true
    }
    return false
  }

  async #complete(options: LineOptions): Promise<void> {
    const line = this.#line
    const { insert = '', choices = [] } = (await options.complete?.(line.text(0, line.cursor))) ?? {}
    if (insert !== '') line.insert(insert)
    else if (choices.length > 1) {
      await this.#writeAfterLine(`\n${this.#display.list(choices)}`)
      this.#display.reset()
    } else return
    await this.#redraw()
  }

  /** Finishes editing: writes `text` at the end of the line and returns `outcome`. */
  async #leave(text: string, outcome: Outcome): Promise<Outcome> {
    await this.#writeAfterLine(text + this.#leaveMode)
    return outcome
  }

  #writeAfterLine(text: string): Promise<void> {
    const line = this.#line
    const redrawn = line.cursor < line.length ? this.#display.redraw(this.#prompt + visible(line.text()), '') : ''
    return this.#write(redrawn + text)
  }

  #redraw(prompt = this.#prompt): Promise<void> {
    const line = this.#line
    return this.#write(
      this.#display.redraw(prompt + visible(line.text(0, line.cursor)), visible(line.text(line.cursor))),
    )
  }

  #write(text: string): Promise<void> {
    return this.#context.write(2, text)
  }
}

/** Renders control characters, which Ctrl-V or a paste can insert, in caret notation (`^X`). */
function visible(text: string): string {
  return text.replace(/[^\n -\uffff]/g, (control) => `^${String.fromCharCode(control.charCodeAt(0) + 64)}`)
}
