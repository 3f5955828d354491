import type { Position } from '../text-buffer.ts'
import { charAt, isBlank, nextIndex, previousIndex } from './columns.ts'

const blank = 0

/**
 * Moves through the text by characters and words. The end of a line is its own position, and counts as blank. A step
 * returns false at the start or end of the text.
 */
export class Walker {
  row: number
  column: number
  readonly #lines: readonly string[]
  readonly #big: boolean

  /** With `big`, moves by vim's WORDs: any run of non-blank characters. */
  constructor(lines: readonly string[], from: Position, big = false) {
    this.#lines = lines
    this.row = from.row
    this.column = from.column
    this.#big = big
  }

  get position(): Position {
    return { row: this.row, column: this.column }
  }

  get line(): string {
    return this.#lines[this.row]!
  }

  get char(): string {
    return charAt(this.line, this.column)
  }

  get atLineEnd(): boolean {
    return this.column >= this.line.length
  }

  get onBlank(): boolean {
    return this.#class === blank
  }

  get #class(): number {
    const { char } = this
    if (char === '' || isBlank(char)) return blank
    return !this.#big && /[\p{L}\p{N}_]/u.test(char) ? 2 : 1
  }

  forward(): boolean {
    if (!this.atLineEnd) this.column = nextIndex(this.line, this.column)
    else if (this.row === this.#lines.length - 1) return false
    else [this.row, this.column] = [this.row + 1, 0]
    return true
  }

  back(): boolean {
    if (this.column > 0) this.column = previousIndex(this.line, this.column)
    else if (this.row === 0) return false
    else this.column = this.#lines[--this.row]!.length
    return true
  }

  /**
   * `w`: moves to the next word. With `withinLine`, stops at the end of the line, as vim does for the last word of an
   * operator's motion.
   */
  nextWord(withinLine: boolean): boolean {
    const start = this.#class
    const onLastRow = this.row === this.#lines.length - 1
    const step = (): boolean => this.forward() && !(withinLine && (this.atLineEnd || this.column === 0))
    const goesOn = step()
    if (onLastRow && this.atLineEnd) return false
    if (!goesOn) return true
    while (start !== blank && this.#class === start) if (!step()) return true
    while (this.onBlank && this.line !== '') if (!step()) return true
    return true
  }

  /** `b`: moves back to the start of a word. */
  previousWord(): boolean {
    if (!this.back()) return false
    while (this.onBlank) if (this.line === '' || !this.back()) return true
    this.toRunStart()
    return true
  }

  /** `e`: moves to the end of a word. With `stay`, does not move on if already at the end of one. */
  wordEnd(stay = false, stopAtEmptyLine = false): boolean {
    const start = this.#class
    if (!this.forward()) return false
    if (start === blank || (this.#class !== start && !stay)) {
      while (this.onBlank) {
        if (stopAtEmptyLine && this.line === '') return true
        if (!this.forward()) return false
      }
    } else if (this.#class !== start) return this.back()
    for (const run = this.#class; this.#class === run;) this.forward()
    return this.back()
  }

  /** `ge`: moves back to the end of the previous word. */
  previousWordEnd(): boolean {
    const start = this.#class
    if (!this.back()) return false
    while (start !== blank && this.#class === start) if (!this.back()) return true
    while (this.onBlank && this.line !== '') if (!this.back()) return true
    return true
  }

  /** Moves to the start of the current run of same-class characters, within the line. */
  toRunStart(): void {
    const run = this.#class
    while (this.column > 0) {
      this.back()
      if (this.#class !== run) return void this.forward()
    }
  }

  /** Moves to the unmatched bracket that closes (or opens) the enclosing pair. */
  toUnmatched(wanted: string, other: string, forward: boolean): boolean {
    for (let depth = 0; forward ? this.forward() : this.back();) {
      if (this.char === other) depth++
      else if (this.char === wanted && depth-- === 0) return true
    }
    return false
  }
}
