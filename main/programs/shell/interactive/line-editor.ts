import type { EditedLine, Moment } from '../../../../preload/contract/terminal-marks.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import type { Terminal } from '../../../node/runtime/processes/terminal.ts'
import { ChoiceList, type ChoiceSource } from './choice-list.ts'
import type { LineEdit } from './completion-offer.ts'
import { historyLimit } from './history-file.ts'
import { KeyReader } from './key-reader.ts'
import type { LineBuffer } from './line-buffer.ts'
import { commandOf, prefixKey, type LineCommand } from './line-keys.ts'
import { LineState } from './line-state.ts'
import { LineWriter, visible } from './line-writer.ts'
import { suggestionFor, takenPart } from './suggestion.ts'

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
  /** Marks the start of the prompt's last row, each time that is drawn anew. The line is then marked too. */
  readonly mark?: Moment
  complete?(beforeCursor: string): Promise<Completion>
  /** In a terminal that takes marks, Tab uses this in place of `complete`. */
  readonly choices?: ChoiceSource
  /** Handles Ctrl-X Ctrl-E: opens the line in an external editor and returns the edited text. */
  edit?(line: string): Promise<string>
}

const pasteModeOn = '\x1b[?2004h'
const pasteModeOff = '\x1b[?2004l'
const countMax = 1_000
/** The window cannot draw more of a suggestion than this. */
const suggestionShownMax = 1_000

/**
 * Reads lines from a terminal as readline does. The keys are in `line-keys.ts`. In a terminal that takes marks, a
 * shell's line also has Tab's list and a suggestion from history, which the window draws from the `line` mark.
 */
export class LineEditor {
  readonly #context: ProcessContext
  readonly #terminal: Terminal
  readonly #history: string[]
  readonly #keys: KeyReader
  readonly #state: LineState
  readonly #writer: LineWriter
  #prompt = ''
  /** Restores the terminal for the command that runs next. */
  #leaveMode = ''
  #lastSearch = ''
  #isMarked = false
  /** The line continues a command, so it is not the start of any history line. */
  #isContinued = false
  /** Whether the window has been told of the line since the last key. */
  #isPublished = false
  #list: ChoiceList | undefined
  /** The suggestion that the window has been told of. Keys that were typed ahead have none to take. */
  #suggestion = ''

  constructor(context: ProcessContext, terminal: Terminal, history: string[] = []) {
    this.#history = history
    this.#context = context
    this.#terminal = terminal
    this.#keys = new KeyReader(context)
    this.#state = new LineState(history)
    this.#writer = new LineWriter(context, terminal)
  }

  remember(line: string): void {
    if (this.#history.at(-1) === line) return
    this.#history.push(line)
    if (this.#history.length > historyLimit) this.#history.shift()
  }

  async readLine(prompt: string, options: LineOptions = {}): Promise<Outcome> {
    this.#terminal.raw = true
    this.#state.startLine()
    this.#prompt = prompt.slice(prompt.lastIndexOf('\n') + 1)
    this.#isMarked = this.#writer.isBold = this.#terminal.takesMarks && options.mark !== undefined
    this.#isContinued = options.mark?.type === 'prompt' && options.mark.isContinued
    this.#list = this.#isMarked && options.choices ? new ChoiceList(options.choices) : undefined
    this.#suggestion = ''
    try {
      await this.#writer.start(options.bracketedPaste ? pasteModeOn + prompt : prompt, this.#prompt, options.mark)
      this.#leaveMode = options.bracketedPaste ? pasteModeOff : ''
      for (;;) {
        const key = await this.#keys.key(this.#list?.isShown)
        this.#isPublished = false
        const outcome = await this.#handle(key, options)
        if (outcome !== undefined) return outcome
        await this.#publish()
      }
    } finally {
      this.#terminal.raw = false
    }
  }

  get #line(): LineBuffer {
    return this.#state.line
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
    const suggested = takenPart(this.#suggestion, command)
    this.#suggestion = ''
    const listed = await this.#list?.press(key, this.#line, this.#keys.hasTypedAhead)
    if (listed === undefined && suggested === '') return this.#run(command, key, count, options)
    const edit = listed ?? { remove: 0, insert: suggested }
    if (edit !== 'handled') await this.#apply(edit)
    this.#state.previous = 'complete'
    return undefined
  }

  async #run(
    command: LineCommand | undefined,
    key: string,
    count: number | undefined,
    options: LineOptions,
  ): Promise<Outcome | undefined> {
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
        this.#state.previous = command
        return ending === '' ? undefined : this.#handle(ending, options)
      }
      case 'complete':
        await this.#completeAsBash(options)
        break
      case 'clear-screen':
        await this.#writer.clearScreen(options.mark)
        await this.#redraw()
        break
      case 'suspend':
        // Ctrl-Z: a shell ignores SIGTSTP, but a client such as redis-cli is suspended.
        if (this.#context.ignores('TSTP')) break
        await this.#context.suspend()
        this.#terminal.raw = true
        this.#writer.reset()
        await this.#redraw()
        break
      case 'quoted-insert':
        line.insert((await this.#keys.character()) ?? '')
        await this.#redraw()
        break
      case 'bracketed-paste-begin': {
        const text = await this.#keys.pastedText()
        if (text === undefined) return this.#leave('^C\n', lineCancelled)
        await this.#apply({ remove: 0, insert: text })
        break
      }
      case undefined:
        break
      default:
        if (command === 'end-of-file' && line.length === 0) return this.#leave('\n', endOfInput)
        await this.#editAndShow(command, key, count)
    }
    this.#state.previous = command
    return undefined
  }

  #editAndShow(command: LineCommand, key: string, count: number | undefined): Promise<void> {
    const line = this.#line
    const atEnd = line.cursor === line.length && count === undefined
    const erasesAscii = command === 'backward-delete-char' && /^[ -~]$/.test(line.characters.at(-1) ?? '')
    this.#state.run(command, key, count)
    if (atEnd && command === 'self-insert') return this.#writer.append(key, this.#mark())
    if (atEnd && erasesAscii && this.#writer.canBackspace) return this.#writer.backspace(this.#mark())
    return this.#redraw()
  }

  /** Makes an edit at the cursor, as one step of undo, and shows it. */
  #apply({ remove, insert }: LineEdit): Promise<void> {
    const line = this.#line
    const appends = remove === 0 && line.cursor === line.length
    if (remove === 0) line.insert(insert, true)
    else line.replace(Math.max(0, line.cursor - remove), line.cursor, insert)
    return appends ? this.#writer.append(insert, this.#mark()) : this.#redraw()
  }

  /** Incremental history search. Returns the key that ended the search, or '' if that key needs no further handling. */
  async #search(firstStep: 1 | -1): Promise<string | undefined> {
    const start = { place: this.#state.place, cursor: this.#line.cursor }
    let step = firstStep
    let wanted = ''
    let failed = false
    for (;;) {
      const label = `(${failed ? 'failed ' : ''}${step < 0 ? 'reverse-' : ''}i-search)\`${visible(wanted)}': `
      const mark = this.#mark(false)
      await this.#writer.redraw(label, this.#line, mark && { ...mark, isSearching: true })
      const key = await this.#keys.key(true)
      const command = key === undefined ? undefined : commandOf(key)
      if (command === 'reverse-search-history' || command === 'forward-search-history') {
        const next = command === 'reverse-search-history' ? -1 : 1
        const skip = wanted !== '' && next === step
        step = next
        wanted ||= this.#lastSearch
        failed = !this.#state.find(wanted, step, skip)
      } else if (command === 'bracketed-paste-begin') {
        wanted += (await this.#keys.pastedText()) ?? ''
        failed = !this.#state.find(wanted, step, false)
      } else if (command === 'backward-delete-char' || command === 'self-insert') {
        wanted = command === 'self-insert' ? wanted + key : [...wanted].slice(0, -1).join('')
        failed = !this.#state.find(wanted, step, false)
      } else {
        if (command === 'abort') {
          this.#state.place = start.place
          this.#line.moveTo(start.cursor)
        } else if (wanted !== '') this.#lastSearch = wanted
        await this.#redraw(this.#prompt, false)
        this.#isPublished = false
        return command === 'abort' || key === '\x1b' || key === '\n' ? '' : key
      }
    }
  }

  async #completeAsBash(options: LineOptions): Promise<void> {
    const line = this.#line
    const { insert = '', choices = [] } = (await options.complete?.(line.text(0, line.cursor))) ?? {}
    if (insert !== '') line.insert(insert)
    else if (choices.length > 1) await this.#writer.list(this.#prompt, line, choices)
    else return
    await this.#redraw()
  }

  /** Finishes editing: writes `text` at the end of the line and returns `outcome`. */
  async #leave(text: string, outcome: Outcome): Promise<Outcome> {
    const mark = this.#isMarked ? this.#bareMark() : undefined
    await this.#writer.writeAfterLine(this.#prompt, this.#line, text + this.#leaveMode, mark)
    return outcome
  }

  #redraw(prompt = this.#prompt, suggests = true): Promise<void> {
    return this.#writer.redraw(prompt, this.#line, this.#mark(suggests))
  }

  /** Tells the window of a change that had no echo, and then of the choices that follow a word such as `--image=`. */
  async #publish(): Promise<void> {
    const send = (): void => {
      const mark = this.#mark()
      if (mark) this.#terminal.mark(mark)
    }
    if (!this.#isPublished) send()
    if (this.#keys.hasTypedAhead || !this.#list?.isStale) return
    await this.#list.renew(this.#line)
    send()
  }

  /** Makes the mark that travels with a key's echo. Of several keys that arrived together, only the last gets one. */
  #mark(suggests = true): EditedLine | undefined {
    this.#isPublished = this.#isMarked && !this.#keys.hasTypedAhead
    if (!this.#isPublished) return undefined
    const mark = this.#bareMark()
    const list = this.#list?.follow(this.#line)
    const isRecalled = mark.text === this.#history[this.#state.place]
    const hasRoom = mark.cursor === mark.text.length && !list && !this.#list?.isStale
    this.#suggestion =
      suggests && hasRoom && !isRecalled && !this.#isContinued ? suggestionFor(mark.text, this.#history) : ''
    if (list) return { ...mark, list }
    return this.#suggestion ? { ...mark, suggestion: this.#suggestion.slice(0, suggestionShownMax) } : mark
  }

  #bareMark(): EditedLine {
    const line = this.#line
    return { type: 'line', text: line.text(), cursor: line.text(0, line.cursor).length }
  }
}
