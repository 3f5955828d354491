import type { Choice, ShownChoices } from '../../../../preload/contract/terminal-marks.ts'
import { extend, narrow, take, unmatchedPart, type Candidate, type LineEdit, type Offer } from './completion-offer.ts'
import { partialCommand } from './completion-words.ts'
import type { LineBuffer } from './line-buffer.ts'
import { commandOf } from './line-keys.ts'

export interface ChoiceSource {
  /** The lines of this command that have been entered already. */
  readonly earlierLines: string
  /** Finds the candidates for the word at the end of `line`. */
  offer(line: string): Promise<Offer>
}

/** The same in every window, because it decides what the Page keys select, and a replay must agree. */
const rows = 8
const descriptionShownMax = 2_000
const steps = new Map([
  ['complete', 1],
  ['next-history', 1],
  ['previous-history', -1],
  ['\x1b[Z', -1], // Shift+Tab
  ['\x1b[6~', rows], // Page Down
  ['\x1b[5~', -rows], // Page Up
])

/**
 * Tab's list, for one line. It opens at Tab, and follows the word until the cursor leaves it. While nothing matches, it
 * says so, and has every choice of that place, the nearest first.
 */
export class ChoiceList {
  readonly #source: ChoiceSource
  /** Set while the list is open. */
  #offer: Offer | undefined
  #matches: readonly Candidate[] = []
  #first = 0
  #selected: number | undefined
  /** What has happened to the word since it was last matched. */
  #change: 'typed' | 'taken' | undefined
  #isStale = false
  /** Tab found nothing, and says so until the next key. */
  #isEmpty = false

  constructor(source: ChoiceSource) {
    this.#source = source
  }

  get isShown(): boolean {
    return this.#isEmpty || this.#hasChoices
  }

  /** Whether the word has other candidates by now, for which `renew` must ask. */
  get isStale(): boolean {
    return this.#isStale
  }

  get #hasChoices(): boolean {
    return this.#matches.length > 0 && this.#change === undefined
  }

  /**
   * Sees each key before the editor. Returns an edit for the editor to make, 'handled' if the key was the list's, or
   * undefined if the key keeps its usual meaning.
   */
  async press(key: string, line: LineBuffer, hasTypedAhead: boolean): Promise<LineEdit | 'handled' | undefined> {
    const command = commandOf(key)
    const closes = this.isShown && (key === '\x1b' || command === 'abort')
    const selected = this.#matches[this.#selected ?? -1]
    const step = steps.get(command ?? key)
    this.#isEmpty = false
    if (command === 'complete' && !selected) return this.#complete(line, hasTypedAhead)
    if (step !== undefined && this.#hasChoices) return this.#move(step)
    if (command === 'accept-line' && selected) {
      this.#changed('taken')
      return take(this.#before(line), selected, line.text(line.cursor))
    }
    if (command === 'self-insert' || command === 'backward-delete-char') this.#changed('typed')
    else this.#close()
    return closes ? 'handled' : undefined
  }

  /** Narrows or widens the list to the word as it now is, and returns the part to draw. */
  follow(line: LineBuffer): ShownChoices | undefined {
    if (this.#offer && this.#change) {
      const matches = narrow(this.#offer, this.#before(line))
      this.#isStale = matches === 'stale'
      // A choice that was taken ends the list, unless it leads on. Stale choices stay until `renew`, so nothing flickers.
      if (matches === 'ended' || (this.#change === 'taken' && !this.#isStale)) this.#close()
      else if (matches !== 'stale') this.#show(matches)
    }
    this.#change = undefined
    return this.isShown ? this.#shown(line) : undefined
  }

  async renew(line: LineBuffer): Promise<void> {
    const before = this.#before(line)
    const offer = await this.#source.offer(before)
    this.#close()
    if (offer.candidates.length === 0) return
    const matches = narrow(offer, before)
    this.#offer = offer
    if (typeof matches !== 'string') this.#show(matches)
  }

  async #complete(line: LineBuffer, hasTypedAhead: boolean): Promise<LineEdit | 'handled'> {
    const wasShown = this.#hasChoices
    if (!wasShown) await this.renew(line)
    const edit = extend(this.#before(line), this.#matches, line.text(line.cursor))
    const isEdit = edit !== undefined && (edit.remove > 0 || edit.insert !== '')
    // Keys that came with this Tab were not meant for a list that nobody has seen.
    if (hasTypedAhead && !wasShown) this.#close()
    else if (isEdit) {
      this.#changed(this.#matches.length === 1 ? 'taken' : 'typed')
      this.#show([])
    } else if (wasShown) this.#move(1)
    else this.#isEmpty = this.#matches.length === 0
    return isEdit ? edit : 'handled'
  }

  /** A step of one row wraps around, and a page stops at the end. */
  #move(step: number): 'handled' {
    const count = this.#matches.length
    const to = (this.#selected ?? (step === 1 ? -1 : 0)) + step
    this.#selected = Math.abs(step) === 1 ? (to + count) % count : Math.max(0, Math.min(count - 1, to))
    const first = Math.abs(step) === 1 ? this.#first : Math.max(0, Math.min(count - rows, this.#first + step))
    this.#first = Math.min(this.#selected, Math.max(first, this.#selected - rows + 1))
    return 'handled'
  }

  #changed(change: 'typed' | 'taken'): void {
    this.#change = change
    this.#selected = undefined
  }

  #show(matches: readonly Candidate[]): void {
    this.#matches = matches
    this.#first = 0
    this.#selected = undefined
  }

  #close(): void {
    this.#offer = this.#change = undefined
    this.#isStale = false
    this.#show([])
  }

  #before(line: LineBuffer): string {
    return this.#source.earlierLines + line.text(0, line.cursor)
  }

  #shown(line: LineBuffer): ShownChoices {
    const before = this.#before(line)
    const after = line.text(line.cursor)
    const choiceOf = (candidate: Candidate): Choice => {
      const { label, description } = candidate
      const { remove, insert } = take(before, candidate, after)
      const keys = '\x7f'.repeat(remove) + insert
      return { label, keys, ...(description && { description: description.slice(0, descriptionShownMax) }) }
    }
    // A label may leave out the start of the word, such as a folder or `--output=`.
    const { text = '', label = '' } = this.#matches[0] ?? {}
    const leftOut = text.endsWith(label) ? text.length - label.length : 0
    const { word } = partialCommand(before)
    const unmatched = unmatchedPart(word, this.#matches)
    return {
      choices: this.#matches.slice(this.#first, this.#first + rows).map(choiceOf),
      first: this.#first,
      total: this.#matches.length,
      ...(this.#selected !== undefined && { selected: this.#selected }),
      labelLength: this.#matches.reduce((longest, each) => Math.max(longest, each.label.length), 0),
      typedLength: Math.max(0, word.length - leftOut),
      ...(unmatched !== undefined && { unmatched }),
    }
  }
}
