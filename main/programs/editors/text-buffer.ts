import { FileError } from '../../node/file-error.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { decodeFile, plainFormat } from './file-format.ts'

const undoMax = 200

export interface Position {
  readonly row: number
  readonly column: number
}

interface Snapshot {
  readonly lines: readonly string[]
  readonly row: number
  readonly column: number
}

/** An editor's lines, cursor and undo history. There is always at least one line. */
export class TextBuffer {
  lines: string[] = ['']
  row = 0
  column = 0
  /** Whether the buffer has changed since it was last read or written. */
  modified = false
  /** Whether the text ends with a newline. */
  endsWithNewline = true
  format = plainFormat
  #undo: Snapshot[] = []
  #redo: Snapshot[] = []

  get line(): string {
    return this.lines[this.row]!
  }

  set line(text: string) {
    this.lines[this.row] = text
  }

  get text(): string {
    return this.lines.length === 1 && this.lines[0] === ''
      ? ''
      : this.lines.join('\n') + (this.endsWithNewline ? '\n' : '')
  }

  /** Replaces the whole text and moves the cursor to the start, as when loading a file. */
  set text(text: string) {
    this.endsWithNewline = text === '' || text.endsWith('\n')
    this.lines = (text.endsWith('\n') ? text.slice(0, -1) : text).split('\n')
    this.row = this.column = 0
    this.modified = false
    this.#undo = []
    this.#redo = []
  }

  /** Saves the current state for undo. Call it before each change. */
  checkpoint(): void {
    this.#undo.push(this.#now())
    if (this.#undo.length > undoMax) this.#undo.shift()
    this.#redo = []
    this.modified = true
  }

  undo(): boolean {
    return this.#restore(this.#undo, this.#redo)
  }

  redo(): boolean {
    return this.#restore(this.#redo, this.#undo)
  }

  #now(): Snapshot {
    return { lines: [...this.lines], row: this.row, column: this.column }
  }

  #restore(from: Snapshot[], to: Snapshot[]): boolean {
    const before = from.pop()
    if (!before) return false
    to.push(this.#now())
    this.lines = [...before.lines]
    this.row = before.row
    this.column = before.column
    this.modified = true
    return true
  }

  /** Keeps the cursor inside the text. `beyond` allows the position after a line's last character. */
  clamp(beyond: boolean): void {
    this.row = Math.max(0, Math.min(this.row, this.lines.length - 1))
    this.column = Math.max(0, Math.min(this.column, this.line.length - (beyond ? 0 : 1)))
  }

  insert(text: string): void {
    const parts = text.split('\n')
    const after = this.line.slice(this.column)
    this.line = this.line.slice(0, this.column) + parts[0]!
    if (parts.length === 1) {
      this.column = this.line.length
      this.line += after
      return
    }
    const last = parts.length - 1
    this.lines.splice(this.row + 1, 0, ...parts.slice(1, last), parts[last]! + after)
    this.row += last
    this.column = parts[last]!.length
  }

  /** Removes and returns the text from `from` up to, but not including, `to`. */
  cut(from: Position, to: Position): string {
    const text = this.slice(from, to)
    this.lines.splice(
      from.row,
      to.row - from.row + 1,
      this.lines[from.row]!.slice(0, from.column) + this.lines[to.row]!.slice(to.column),
    )
    this.row = from.row
    this.column = from.column
    return text
  }

  slice(from: Position, to: Position): string {
    if (from.row === to.row) return this.lines[from.row]!.slice(from.column, to.column)
    return [
      this.lines[from.row]!.slice(from.column),
      ...this.lines.slice(from.row + 1, to.row),
      this.lines[to.row]!.slice(0, to.column),
    ].join('\n')
  }

  /** Removes and returns whole lines. Leaves one empty line if all are removed. */
  cutLines(first: number, last: number): string[] {
    const taken = this.lines.splice(first, last - first + 1)
    if (this.lines.length === 0) this.lines = ['']
    this.row = Math.min(first, this.lines.length - 1)
    return taken
  }
}

/** Reads a file into a buffer. Returns false if the file does not exist. Throws FileError. */
export function loadFile(context: ProcessContext, buffer: TextBuffer, path: string): boolean {
  const inode = context.files.find(context.path(path))
  if (!inode) {
    buffer.text = ''
    return false
  }
  if (inode.kind === 'directory') throw new FileError('EISDIR', path)
  const bytes = context.files.read(context.path(path))
  const isMac = bytes.includes(0x0d) && !bytes.includes(0x0a)
  const { text, format } = decodeFile(bytes, isMac ? 'mac' : undefined)
  buffer.text = text
  buffer.format = format
  return true
}
