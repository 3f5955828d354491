import { historyWords } from './history-file.ts'
import { LineBuffer } from './line-buffer.ts'
import type { LineCommand } from './line-keys.ts'

const killRingMax = 10
const kills: readonly (LineCommand | undefined)[] = [
  'kill-line',
  'unix-line-discard',
  'unix-word-rubout',
  'kill-word',
  'backward-kill-word',
]

/** What readline's editing commands work on: the line, its place in the history, and the kill ring. It draws nothing. */
export class LineState {
  /** The history index of the edited line. The new line's index is one past the last history entry. */
  place = 0
  previous: LineCommand | undefined
  readonly #history: readonly string[]
  /** Killed (cut) text, most recent first. */
  readonly #killRing: string[] = []
  /** Edited lines by history index. */
  readonly #lines = new Map<number, LineBuffer>()
  #mark = 0
  /** Whether the last kill command removed any text. */
  #killed = false
  /** The length of the last yank. */
  #yanked = 0
  #lastArgument = { back: 0, word: -1, inserted: false }

  constructor(history: readonly string[]) {
    this.#history = history
  }

  get line(): LineBuffer {
    let line = this.#lines.get(this.place)
    if (!line) this.#lines.set(this.place, (line = new LineBuffer(this.#history[this.place])))
    return line
  }

  startLine(): void {
    this.#lines.clear()
    this.place = this.#history.length
    this.previous = undefined
    this.#mark = 0
  }

  /** Runs an editing command. `count` is its numeric argument. */
  run(command: LineCommand, key: string, count: number | undefined): void {
    if (command === 'yank-last-arg') return this.#yankLastArgument(count)
    for (let round = 0; round < (count ?? 1); round++) {
      this.#edit(command, key)
      this.previous = command
    }
  }

  #edit(command: LineCommand, key: string): void {
    const line = this.line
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
        if (this.previous !== 'yank' && this.previous !== 'yank-pop') return void (this.#yanked = 0)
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
        return this.#recall(this.place - 1)
      case 'next-history':
        return this.#recall(this.place + 1)
      case 'beginning-of-history':
        return this.#recall(0)
      case 'end-of-history':
        return this.#recall(this.#history.length)
      default:
    }
  }

  #recall(place: number): void {
    if (place < 0 || place > this.#history.length || place === this.place) return
    this.place = place
    this.line.moveTo(Infinity)
  }

  /** Kills (cuts) the text between the cursor and `to`. Consecutive kills join into one kill ring entry. */
  #kill(to: number): void {
    const line = this.line
    const backward = to < line.cursor
    const continues = kills.includes(this.previous) && this.#killed
    const text = line.replace(Math.min(to, line.cursor), Math.max(to, line.cursor), '')
    this.#killed = text !== ''
    if (text === '') return
    const before = continues ? this.#killRing.shift()! : ''
    this.#killRing.unshift(backward ? text + before : before + text)
    this.#killRing.length = Math.min(this.#killRing.length, killRingMax)
  }

  #yank(from: number): void {
    const text = this.#killRing[0] ?? ''
    this.line.replace(from, this.line.cursor, text)
    this.#yanked = [...text].length
  }

  /**
   * Inserts the previous command's last word. Each repeat goes one command further back, and `count` selects another
   * word.
   */
  #yankLastArgument(count: number | undefined): void {
    const repeated = this.previous === 'yank-last-arg'
    if (repeated && this.#lastArgument.inserted) this.line.undo()
    const back = repeated ? this.#lastArgument.back + 1 : 1
    const word = repeated ? this.#lastArgument.word : (count ?? -1)
    const text = historyWords(this.#history[this.place - back] ?? '').at(word) ?? ''
    this.line.insert(text, true)
    this.#lastArgument = { back, word, inserted: text !== '' }
  }

  /** Moves to the nearest history match in the direction of `step`. With `skip`, a match at the cursor is ignored. */
  find(wanted: string, step: 1 | -1, skip: boolean): boolean {
    if (wanted === '') return true
    const current = this.line.text()
    const from = this.line.text(0, this.line.cursor).length + (skip ? step : 0)
    for (let place = this.place; place >= 0 && place <= this.#history.length; place += step) {
      const text = this.#lines.get(place)?.text() ?? this.#history[place] ?? ''
      const here = place === this.place
      if (here ? from < 0 : text === current) continue
      const at = step < 0 ? text.lastIndexOf(wanted, here ? from : Infinity) : text.indexOf(wanted, here ? from : 0)
      if (at < 0) continue
      this.place = place
      this.line.moveTo([...text.slice(0, at)].length)
      return true
    }
    return false
  }
}
