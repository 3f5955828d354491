interface Change {
  readonly start: number
  readonly removed: readonly string[]
  inserted: number
  /** Where the cursor goes when the change is undone. */
  readonly cursor: number
}

/** readline groups up to this many typed characters into one undo step. */
const typedRunMax = 20
const changesMax = 1_000
const isWordCharacter = (character: string | undefined): boolean => /[\p{L}\p{N}]/u.test(character ?? '')
const isBlank = (character: string | undefined): boolean => character === ' ' || character === '\t'

/** The line being edited, with readline's word boundaries and undo list. */
export class LineBuffer {
  characters: string[]
  cursor: number
  readonly #changes: Change[] = []
  #runOpen = true

  constructor(text = '') {
    this.characters = [...text]
    this.cursor = this.characters.length
  }

  get length(): number {
    return this.characters.length
  }

  text(from = 0, to = this.length): string {
    return this.characters.slice(from, to).join('')
  }

  moveTo(position: number): void {
    this.cursor = Math.max(0, Math.min(this.length, position))
  }

  /** Replaces a range and moves the cursor after the new text. Returns the removed text. */
  replace(from: number, to: number, text: string, cursorOnUndo = to): string {
    const inserted = [...text]
    const removed = this.#splice(from, to, inserted)
    this.cursor = from + inserted.length
    if (removed.length + inserted.length === 0) return ''
    const last = this.#changes.at(-1)
    const continuesRun =
      last?.removed.length === 0 && last.start + last.inserted === from && last.inserted < typedRunMax
    if (this.#runOpen && continuesRun && removed.length === 0 && /^[ -~]$/.test(text)) last.inserted++
    else this.#changes.push({ start: from, removed, inserted: inserted.length, cursor: cursorOnUndo })
    this.#runOpen = true
    if (this.#changes.length > changesMax) this.#changes.shift()
    return removed.join('')
  }

  /** With `alone`, the insertion is its own undo step. */
  insert(text: string, alone = false): void {
    if (alone) this.#runOpen = false
    this.replace(this.cursor, this.cursor, text)
    if (alone) this.#runOpen = false
  }

  /** False when there is nothing left to undo. */
  undo(): boolean {
    const change = this.#changes.pop()
    if (!change) return false
    this.#splice(change.start, change.start + change.inserted, change.removed)
    this.moveTo(change.cursor)
    return true
  }

  #splice(from: number, to: number, inserted: readonly string[]): string[] {
    const tail = this.characters.splice(from)
    for (const character of [...inserted, ...tail.slice(to - from)]) this.characters.push(character)
    return tail.slice(0, to - from)
  }

  wordStart(from = this.cursor): number {
    return this.#back(
      this.#back(from, (each) => !isWordCharacter(each)),
      isWordCharacter,
    )
  }

  wordEnd(from = this.cursor): number {
    return this.#forward(
      this.#forward(from, (each) => !isWordCharacter(each)),
      isWordCharacter,
    )
  }

  /** The start of the previous whitespace-delimited word, for Ctrl-W. */
  blankWordStart(): number {
    return this.#back(this.#back(this.cursor, isBlank), (each) => !isBlank(each))
  }

  deleteBlanksAround(): void {
    this.replace(this.#back(this.cursor, isBlank), this.#forward(this.cursor, isBlank), '')
  }

  transposeCharacters(): void {
    if (this.cursor === 0 || this.length < 2) return
    const at = Math.min(this.cursor, this.length - 1)
    this.replace(at - 1, at + 1, this.characters[at]! + this.characters[at - 1]!, at)
  }

  transposeWords(): void {
    const secondEnd = this.wordEnd()
    const second = this.wordStart(secondEnd)
    const first = this.wordStart(second)
    const firstEnd = this.wordEnd(first)
    if (first === second || second < firstEnd) return
    const swapped = this.text(second, secondEnd) + this.text(firstEnd, second) + this.text(first, firstEnd)
    this.replace(first, secondEnd, swapped)
  }

  changeCase(to: 'upper' | 'lower' | 'capital'): void {
    const end = this.wordEnd()
    const word = this.text(this.cursor, end)
    const lower = word.toLowerCase()
    const capital = lower.replace(/[\p{L}\p{N}]/u, (first) => first.toUpperCase())
    this.replace(this.cursor, end, { upper: word.toUpperCase(), lower, capital }[to])
  }

  #back(from: number, skips: (character: string | undefined) => boolean): number {
    let at = from
    while (at > 0 && skips(this.characters[at - 1])) at--
    return at
  }

  #forward(from: number, skips: (character: string | undefined) => boolean): number {
    let at = from
    while (at < this.length && skips(this.characters[at])) at++
    return at
  }
}
