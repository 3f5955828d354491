import { caps } from '../../../node/runtime/processes/budget/limits.ts'
import type { Position } from '../text-buffer.ts'
import { fail } from './errors.ts'

const undoLevels = 1_000
export const linesMax = 500_000

/** An undo record. Applying it replaces `count` lines at `row` with `lines`. */
interface Edit {
  readonly row: number
  readonly count: number
  readonly lines: readonly string[]
}

interface Change {
  edits: Edit[]
  readonly cursor: Position
  marks: [string, Position][]
}

export const isBefore = (a: Position, b: Position): boolean => a.row < b.row || (a.row === b.row && a.column < b.column)
const sizeOf = (lines: readonly string[]): number => lines.reduce((sum, line) => sum + line.length + 1, 0)

export function checkSize(characters: number, lines = 0): void {
  if (characters > caps.textLength || lines > linesMax)
    fail(`Orrery's vim is limited to ${caps.textLength / 1_048_576} MiB and ${linesMax} lines`)
}

/** The text, its cursor, marks and undo history. There is always at least one line. */
export class Buffer {
  row = 0
  column = 0
  readonly marks = new Map<string, Position>()
  /** The rows that `:global` has yet to visit. */
  pendingRows: number[] = []
  /** A counter that changes with every edit. */
  version = 0
  #lines = ['']
  /** True if the file has no lines, in which case `#lines` holds one empty placeholder line. */
  #empty = true
  #size = 0
  #undo: Change[] = []
  #redo: Change[] = []
  #open = false
  #saved: Change | null | undefined

  get lines(): readonly string[] {
    return this.#lines
  }

  get isEmpty(): boolean {
    return this.#empty
  }

  get lastRow(): number {
    return this.#lines.length - 1
  }

  get line(): string {
    return this.#lines[this.row]!
  }

  get cursor(): Position {
    return { row: this.row, column: this.column }
  }

  set cursor({ row, column }: Position) {
    this.row = row
    this.column = column
  }

  get modified(): boolean {
    return this.#saved !== this.#undo.at(-1)
  }

  set modified(modified: boolean) {
    this.endChange()
    this.#saved = modified ? null : this.#undo.at(-1)
  }

  load(lines: string[]): void {
    checkSize(sizeOf(lines), lines.length)
    this.#size = sizeOf(lines)
    this.#empty = lines.length === 0
    this.#lines = this.#empty ? [''] : lines
    this.#undo = []
    this.#redo = []
    this.marks.clear()
    this.row = this.column = 0
    this.modified = false
  }

  setLine(row: number, text: string): void {
    this.replace(row, 1, [text])
  }

  /** Replaces `count` lines at `row`, and records the edit for undo. All edits use this method. */
  replace(row: number, count: number, lines: readonly string[]): void {
    const marks = this.#open ? [] : [...this.marks]
    if (this.#empty) this.#record(this.#apply({ row: 0, count: 0, lines: [''] }), marks)
    this.#record(this.#apply({ row, count, lines }), marks)
  }

  /** Replaces the characters from `start` up to `end`. */
  replaceText(start: Position, end: Position, lines: readonly string[]): void {
    const result = [...lines]
    result[0] = this.#lines[start.row]!.slice(0, start.column) + result[0]!
    result[result.length - 1] += this.#lines[end.row]!.slice(end.column)
    this.replace(start.row, end.row - start.row + 1, result)
  }

  /** Closes the current undo step, so that the next edit starts a new one. */
  endChange(): void {
    this.#open = false
  }

  undo(): boolean {
    return this.#revert(this.#undo, this.#redo)
  }

  redo(): boolean {
    return this.#revert(this.#redo, this.#undo)
  }

  #record(edit: Edit, marks: Change['marks']): void {
    if (!this.#open) this.#undo.push({ edits: [], cursor: this.cursor, marks })
    if (this.#undo.length > undoLevels) {
      this.#undo.shift()
      this.#saved ??= null
    }
    this.#open = true
    this.#redo = []
    const { edits } = this.#undo.at(-1)!
    const last = edits.at(-1)
    // Typing edits the same line repeatedly, and undo needs only the first of those edits.
    if (last?.row !== edit.row || last.count !== 1 || edit.count !== 1 || edit.lines.length !== 1) edits.push(edit)
    this.marks.set('.', { row: Math.min(edit.row, this.lastRow), column: this.column })
  }

  /** Applies an edit, and returns its inverse. */
  #apply({ row, count, lines }: Edit): Edit {
    const all = this.#empty ? [] : this.#lines
    const removed = all.slice(row, row + count)
    const size = this.#size + sizeOf(lines) - sizeOf(removed)
    checkSize(size, all.length + lines.length - count)
    this.#size = size
    if (lines.length < 1_000) all.splice(row, count, ...lines)
    const result = lines.length < 1_000 ? all : [...all.slice(0, row), ...lines, ...all.slice(row + count)]
    this.#empty = result.length === 0
    this.#lines = this.#empty ? [''] : result
    this.version++
    if (lines.length !== count) this.#moveMarks(row, count, lines.length)
    return { row, count: lines.length, lines: removed }
  }

  #moveMarks(row: number, removed: number, added: number): void {
    const moved = (at: number): number => (at >= row + removed ? at + added - removed : at < row + added ? at : -1)
    for (const [name, mark] of this.marks) {
      const to = moved(mark.row)
      if (to < 0 && /[a-z]/.test(name)) this.marks.delete(name)
      else this.marks.set(name, { row: to < 0 ? row + Math.max(0, added - 1) : to, column: mark.column })
    }
    // `pendingRows` is in descending order, so only the start of the list can be affected.
    const rows = this.pendingRows
    let affected = 0
    for (; affected < rows.length && rows[affected]! >= row; affected++) rows[affected] = moved(rows[affected]!)
    for (; affected > 0; affected--) if (rows[affected - 1]! < 0) rows.splice(affected - 1, 1)
  }

  #revert(from: Change[], to: Change[]): boolean {
    const change = from.pop()
    if (!change) return false
    this.endChange()
    const saved = change.cursor
    const marks = [...this.marks]
    let top = Infinity
    change.edits = change.edits.toReversed().map((edit) => {
      const opposite = this.#apply(edit)
      const nearCursor = saved.row >= edit.row - 1 && saved.row <= edit.row + edit.lines.length
      const differs = edit.lines.findIndex((line, at) => line !== opposite.lines[at])
      if (edit.row < top) top = nearCursor ? saved.row : edit.row + Math.max(0, differs)
      return opposite
    })
    for (const [name, mark] of change.marks) if (/[a-z<>]/.test(name)) this.marks.set(name, mark)
    change.marks = marks
    to.push(change)
    this.row = Math.min(top === saved.row + 1 ? saved.row : top, this.lastRow)
    this.column = this.row === saved.row ? saved.column : Math.max(0, this.line.search(/[^ \t]|.$/))
    return true
  }
}
