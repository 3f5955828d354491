import type { Position } from '../text-buffer.ts'
import { charAt, indentOf, indexAt, isBlank, nextIndex, previousIndex, whitespace } from './columns.ts'
import type { Editor } from './editor.ts'
import { fail, notSimulated, VimError } from './errors.ts'
import { indentWidth, setIndent, shiftLine, yamlIndent } from './indent.ts'
import { isCancel, isCharacter, keyName, keysOf, textOfKeys } from './input.ts'
import { textOf } from './registers.ts'
import { scrollPage } from './scroll.ts'

export interface InsertRequest {
  readonly count?: number
  readonly replace?: boolean
  /** Opens a new line first, as `o` and `O` do. */
  readonly open?: 'below' | 'above'
  /** Whether the insert starts on a line that `cc` emptied. */
  readonly emptied?: boolean
}

const indentKeys = [' ', '\t', 'Backspace', '\x17', '\x15']
const cursorKeys = ['Left', 'Right', 'Up', 'Down', 'Home', 'End', 'PageUp', 'PageDown']

/** Runs Insert or Replace mode until Escape. Returns false if the cursor keys were used. */
export function insert(editor: Editor, request: InsertRequest = {}): Promise<boolean> {
  return new InsertMode(editor).run(request)
}

class InsertMode {
  readonly #editor: Editor
  /** Whether the line holds only auto-inserted text (such as autoindent), which is removed if nothing is typed. */
  #onlyIndent = false
  #start: Position
  /** The characters that Replace mode overwrote, so that Backspace can restore them. */
  #overwritten: string[] = []
  /** Whether the user has changed the line's indent, which turns off automatic reindenting for the line. */
  #ownIndent = false
  #pasting = false
  #moved = false

  constructor(editor: Editor) {
    this.#editor = editor
    this.#start = editor.buffer.cursor
  }

  /** True while pasting, when the file type's automatic indenting and comment continuation are off. */
  get #literal(): boolean {
    return this.#pasting || this.#editor.options.paste
  }

  async run({ count = 1, replace, open, emptied }: InsertRequest): Promise<boolean> {
    const editor = this.#editor
    const { buffer, input, options } = editor
    editor.mode = replace ? 'replace' : 'insert'
    try {
      if (open) this.#openLine(open)
      if (emptied) this.#onlyIndent = this.#reindent() || options.autoindent
      this.#start = buffer.cursor
      let firstKey = input.command.length
      for (let key = await input.next(); !isCancel(key); key = await input.next()) {
        if (cursorKeys.includes(key) || key === '\x0f') {
          await this.#move(key)
          if (editor.exitCode !== undefined) return false
          // From here on, `.` repeats only what is typed next.
          input.command = ['i']
          firstKey = 1
        } else await this.#keyOrMessage(key)
      }
      const keys = input.command.slice(firstKey, -1)
      editor.registers.setText('.', textOfKeys(keys))
      for (let time = 1; time < count && !this.#moved && (keys.length > 0 || open); time++)
        await input.isolate(open ? ['Enter', ...keys] : keys, async () => {
          while (input.replaying) await this.#key(await input.next())
        })
      this.#dropUnusedIndent()
      buffer.marks.set('^', buffer.cursor)
      editor.moveTo({ row: buffer.row, column: previousIndex(buffer.line, buffer.column) })
      return !this.#moved
    } finally {
      editor.mode = 'normal'
    }
  }

  /** Handles a key. An error is shown as a message and does not end Insert mode. */
  async #keyOrMessage(key: string): Promise<void> {
    const editor = this.#editor
    editor.showMessage('')
    try {
      await this.#key(key)
    } catch (error) {
      if (!(error instanceof VimError)) throw error
      editor.showMessage(error.message, true)
      editor.input.abortReplay()
    }
    editor.wantedColumn = undefined
  }

  async #key(key: string): Promise<void> {
    const editor = this.#editor
    const { buffer, input } = editor
    if (key.startsWith('Paste')) return void (this.#pasting = key === 'PasteStart')
    if (key === 'Enter') return this.#openLine('split')
    if (this.#pasting) return this.#put(textOfKeys([key]))
    const inIndent = buffer.column <= indentOf(buffer.line).length
    if ((inIndent && indentKeys.includes(key)) || key === '\x14' || key === '\x04') this.#ownIndent = true
    switch (key) {
      case '\t':
        return this.#tab()
      case 'Backspace':
      case '\x17':
      case '\x15':
        return this.#erase(key)
      case 'Delete':
        if (buffer.column < buffer.line.length)
          return this.#splice(buffer.column, nextIndex(buffer.line, buffer.column))
        if (buffer.row === buffer.lastRow) fail()
        return buffer.replaceText(buffer.cursor, { row: buffer.row + 1, column: 0 }, [''])
      case '\x14':
      case '\x04':
        shiftLine(editor, buffer.row, key === '\x14' ? 1 : -1, true)
        return void (this.#onlyIndent &&= buffer.line.trim() === '')
      case '\x16':
        return this.#put(textOfKeys([await input.next()]))
      case '\x12':
      case '\x01':
        return this.#insertRegister(key === '\x01' ? '.' : await input.next())
      case '\x19':
      case '\x05': {
        const line = buffer.lines[buffer.row + (key === '\x05' ? 1 : -1)] ?? fail()
        const char = charAt(line, indexAt(line, editor.screenColumn(buffer), editor.options.tabstop)) || fail()
        input.command.splice(-1, 1, '\x16', char)
        return this.#put(char)
      }
      case 'Insert':
        return void (editor.mode = editor.mode === 'insert' ? 'replace' : 'insert')
      default:
        return isCharacter(key) && key >= ' ' ? this.#type(key) : notSimulated(`${keyName(key)} in Insert mode`)
    }
  }

  /** Inserts a register's text as if it were typed, so that `.` repeats the text and not the register. */
  #insertRegister(name: string): void {
    const { input, registers } = this.#editor
    input.command.length = Math.max(input.command.lastIndexOf('\x12'), input.command.lastIndexOf('\x01'))
    input.feed(keysOf(textOf(registers.get(name) ?? fail())))
  }

  #splice(from: number, to: number, text = ''): void {
    const { buffer } = this.#editor
    buffer.setLine(buffer.row, buffer.line.slice(0, from) + text + buffer.line.slice(to))
    buffer.column = from + text.length
    this.#onlyIndent = false
  }

  /**
   * Inserts text at the cursor. In Replace mode, `overwrites` is how many of its characters overwrite existing ones.
   */
  #put(text: string, overwrites = 1): void {
    const { buffer, mode } = this.#editor
    const old = mode === 'replace' && overwrites > 0 ? charAt(buffer.line, buffer.column) : ''
    if (mode === 'replace') this.#overwritten.push(old, ...[...text].slice(1).map(() => ''))
    this.#splice(buffer.column, buffer.column + old.length, text)
  }

  #type(char: string): void {
    const editor = this.#editor
    const { buffer } = editor
    const first = buffer.line.slice(0, buffer.column).trim() === ''
    if (first && this.#smart && this.#onlyIndent && char === '#') setIndent(editor, buffer.row, 0)
    if (first && this.#smart && this.#onlyIndent && char === '}') {
      const opening = buffer.lines.slice(0, buffer.row).findLastIndex((line) => line.trimEnd().endsWith('{'))
      if (opening >= 0) setIndent(editor, buffer.row, indentWidth(editor, opening))
    }
    this.#put(char)
    if (!this.#ownIndent && (char === ':' || (first && '#}]-'.includes(char)))) this.#reindent()
  }

  get #smart(): boolean {
    const { options } = this.#editor
    return options.smartindent && options.indentexpr === '' && !this.#literal
  }

  #reindent(): boolean {
    const editor = this.#editor
    if (editor.options.indentexpr === '' || this.#literal) return false
    const { buffer, options } = editor
    // If the cursor is inside the indent, keep its distance from the first non-blank character.
    const distance = indentWidth(editor, buffer.row) - editor.screenColumn(buffer)
    const width = yamlIndent(editor, buffer.row)
    setIndent(editor, buffer.row, width)
    if (distance > 0) buffer.column = indexAt(buffer.line, width - distance, options.tabstop)
    return true
  }

  #openLine(where: 'below' | 'above' | 'split'): void {
    const editor = this.#editor
    const { buffer, options } = editor
    const { row, line } = buffer
    const indents = (options.autoindent && !this.#pasting) || this.#smart
    let head = where === 'split' ? line.slice(0, buffer.column) : line
    let tail = line.slice(head.length)
    const continuesComment =
      options.filetype === 'yaml' && !this.#literal && options.formatoptions.includes(where === 'split' ? 'r' : 'o')
    const leader = continuesComment ? /^[ \t]*#[ \t]*/.exec(head)?.[0] : undefined
    let width = indents ? editor.screenColumn({ row, column: indentOf(head).length }) : 0
    if (this.#smart && leader === undefined) {
      const opens = where === 'above' ? /^\s*\}/ : /\{\s*$|^\s*(if|else|while|do|for|switch)\b(?!.*[;}]\s*$)/
      if (opens.test(head)) width += editor.shiftWidth
    }
    const prefix = leader ?? whitespace(0, width, options)
    if (indents) tail = tail.slice(indentOf(tail).length)
    if (this.#onlyIndent) head = head.replace(/[ \t]+$/, '')
    if (where === 'split') buffer.replace(row, 1, [head, prefix + tail])
    else buffer.replace(row + Number(where === 'below'), 0, [prefix])
    buffer.cursor = { row: row + Number(where !== 'above'), column: prefix.length }
    if (editor.mode === 'replace') this.#overwritten.push('\n', ...[...prefix].map(() => ''))
    this.#ownIndent = false
    this.#onlyIndent = indents || leader !== undefined
    if (this.#reindent()) this.#onlyIndent ||= buffer.line.trim() === ''
  }

  #dropUnusedIndent(): void {
    const { buffer } = this.#editor
    if (this.#onlyIndent && buffer.column === buffer.line.length) this.#splice(buffer.line.search(/[ \t]*$/), Infinity)
    this.#onlyIndent = false
  }

  /** The tab stop width for Tab and Backspace, from `smarttab` or `softtabstop`. 0 if neither applies. */
  get #softStop(): number {
    const { buffer, options, shiftWidth } = this.#editor
    if (options.smarttab && buffer.column <= indentOf(buffer.line).length) return shiftWidth
    return options.softtabstop < 0 ? shiftWidth : options.softtabstop
  }

  #tab(): void {
    const editor = this.#editor
    const { buffer, options } = editor
    const stop = this.#softStop
    if (stop === 0 && !options.expandtab) return this.#put('\t')
    const column = editor.screenColumn(buffer)
    const width = stop || options.tabstop
    const target = column + width - (column % width)
    if (options.expandtab || editor.mode === 'replace') return this.#put(whitespace(column, target, options))
    const from = buffer.line.slice(0, buffer.column).search(/[ \t]*$/)
    this.#splice(
      from,
      buffer.column,
      whitespace(editor.screenColumn({ row: buffer.row, column: from }), target, options),
    )
  }

  #erase(key: string): void {
    const editor = this.#editor
    const { buffer, options } = editor
    const { row, column, line } = buffer
    if (column === 0) {
      if (row === 0) fail()
      const end = { row: row - 1, column: buffer.lines[row - 1]!.length }
      if (editor.mode === 'insert' || this.#overwritten.pop() === '\n') buffer.replaceText(end, buffer.cursor, [''])
      if (row === this.#start.row) this.#start = end
      buffer.cursor = end
      this.#onlyIndent = false
      return
    }
    const before = line.slice(0, column)
    const stop = this.#softStop
    let from = previousIndex(line, column)
    let padding = ''
    if (key !== 'Backspace') {
      const indent = indentOf(line).length
      const keepsIndent = (options.autoindent || options.indentexpr !== '') && indent < column
      from = key === '\x17' ? before.search(/([\p{L}\p{N}_]+|[^\p{L}\p{N}_ \t]+|)[ \t]*$/u) : keepsIndent ? indent : 0
      // CTRL-W and CTRL-U stop once at the position where the insert started.
      if (row === this.#start.row && this.#start.column < column) from = Math.max(from, this.#start.column)
    } else if (stop > 0 && isBlank(line[from]) && editor.mode === 'insert' && !this.#afterTypedSpace()) {
      const target = Math.floor((editor.screenColumn(buffer) - 1) / stop) * stop
      from = Math.max(before.search(/[ \t]*$/), indexAt(line, target, options.tabstop))
      padding = ' '.repeat(Math.max(0, target - editor.screenColumn({ row, column: from })))
    }
    if (editor.mode === 'replace') return this.#restore(from)
    const onlyIndent = this.#onlyIndent
    this.#splice(from, column, padding)
    this.#onlyIndent = onlyIndent && buffer.column > 1
    if (row === this.#start.row && from < this.#start.column) this.#start = { row, column: from }
  }

  /** Whether the previous key was a space. With `softtabstop`, Backspace then deletes only that space. */
  #afterTypedSpace(): boolean {
    const { input, options, buffer } = this.#editor
    return input.command.at(-2) === ' ' && !(options.smarttab && buffer.column <= indentOf(buffer.line).length)
  }

  #restore(from: number): void {
    const { buffer } = this.#editor
    while (buffer.column > from) {
      const at = previousIndex(buffer.line, buffer.column)
      const old = this.#overwritten.pop()
      if (old !== undefined) this.#splice(at, buffer.column, old)
      buffer.column = at
    }
  }

  /** Handles the cursor keys and CTRL-O, which end the current undo step. */
  async #move(key: string): Promise<void> {
    const editor = this.#editor
    const { buffer, mode } = editor
    const { row, column, line } = buffer
    const vertical = (key === 'Up' && row > 0) || (key === 'Down' && row < buffer.lastRow)
    const to = vertical ? editor.positionInRow(row + (key === 'Up' ? -1 : 1)) : undefined
    if (vertical || key === '\x0f') this.#dropUnusedIndent()
    buffer.endChange()
    if (to) buffer.cursor = to
    else if (key === 'Left') editor.moveTo({ row, column: previousIndex(line, column) })
    else if (key === 'Right') editor.moveTo(editor.inside({ row, column: nextIndex(line, column) }))
    else if (key === 'Home') editor.moveTo({ row, column: 0 })
    else if (key === 'End') [buffer.column, editor.wantedColumn] = [line.length, Infinity]
    else if (key.startsWith('Page')) scrollPage(editor, key === 'PageDown' ? 1 : -1)
    else if (key === '\x0f') {
      editor.mode = 'normal'
      const { column: before } = (buffer.cursor = editor.inside(buffer))
      do await editor.normal()
      while (editor.selection)
      editor.mode = mode
      const stayedAtEnd = column === line.length && buffer.row === row && buffer.column >= before
      if (stayedAtEnd || editor.wantedColumn === Infinity) buffer.column = buffer.line.length
    }
    this.#moved = true
    this.#ownIndent = false
    this.#onlyIndent = false
    this.#overwritten = []
    this.#start = buffer.cursor
  }
}
