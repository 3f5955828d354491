import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import type { Screen } from '../screen.ts'
import type { Position } from '../text-buffer.ts'
import { Buffer } from './buffer.ts'
import { charAt, charWidth, columnAt, firstNonBlank, indexAt, lastIndex } from './columns.ts'
import type { Input } from './input.ts'
import { defaultOptions } from './options.ts'
import { Registers, type RegionKind } from './registers.ts'
import type { VimError } from './errors.ts'

export interface Selection {
  kind: RegionKind
  anchor: Position
}

/** The size of a Visual selection, so that `.` can repeat the command on the same amount of text. */
export interface SelectionSize {
  readonly kind: RegionKind
  readonly rows: number
  /** The width in screen columns, or the end column of a multi-line characterwise selection. Infinity after `$`. */
  readonly columns: number
}

/** A recorded change, which the `.` command repeats. */
export interface Repeatable {
  readonly register?: string
  readonly count?: number
  readonly keys: readonly string[]
  readonly size?: SelectionSize
}

/** The state that vim's commands share. */
export class Editor {
  readonly context: ProcessContext
  readonly input: Input
  readonly screen: Screen
  readonly buffer = new Buffer()
  readonly options = defaultOptions()
  readonly registers = new Registers()
  /** Callbacks that run an Ex command line and one Normal mode command. The modes call each other through them. */
  readonly ex: (line: string) => Promise<void>
  readonly normal: () => Promise<void>

  file = ''
  files: string[] = []
  fileIndex = 0
  warnedOfFiles = false
  viewOnly = false
  exitCode: number | undefined
  /** The files currently being sourced, to detect recursion. */
  readonly sourcing = new Set<string>()
  nesting = 0
  inGlobal = false
  readonly filetypes = { detect: false, plugin: false, indent: false, syntax: false }
  /** The commands of `autocmd FileType yaml`. */
  readonly yamlCommands: string[] = []

  mode: 'normal' | 'insert' | 'replace' = 'normal'
  selection: Selection | undefined
  lastSelection: { kind: RegionKind; reversed: boolean; toLineEnd: boolean } | undefined
  commandLine: { readonly prompt: string; text: string; index: number } | undefined
  readonly history = { command: [] as string[], search: [] as string[] }
  message = ''
  isError = false
  /** Output lines that cover the text until a key is pressed. */
  output: string[] = []
  /** The scroll position: the first visible row and, with `nowrap`, the first visible column. */
  top = 0
  left = 0

  /**
   * The screen column that vertical motions try to keep (vim's `curswant`). If undefined, the cursor's column is used.
   */
  wantedColumn: number | undefined
  lastChange: Repeatable | undefined
  lastFind: { readonly key: string; readonly char: string } | undefined
  lastMacro: string | undefined
  lastSubstitution: { readonly pattern: string; readonly replacement: string; readonly flags: string } | undefined
  readonly search = { pattern: '', forward: true, smartCase: true, highlighted: false, offset: '' }

  constructor(
    context: ProcessContext,
    input: Input,
    screen: Screen,
    modes: { ex(editor: Editor, line: string): Promise<void>; normal(editor: Editor): Promise<void> },
  ) {
    this.context = context
    this.input = input
    this.screen = screen
    this.ex = (line) => modes.ex(this, line)
    this.normal = () => modes.normal(this)
  }

  get shiftWidth(): number {
    return this.options.shiftwidth || this.options.tabstop
  }

  /** The number of screen rows available for text. */
  get height(): number {
    return Math.max(1, this.screen.rows - 1)
  }

  /**
   * Adds a start-up command's error to the lab's notes if a limit of the simulation caused it. A typed key needs no
   * note: it is often a slip, and the last line answers it.
   */
  recordLimit({ feature }: Partial<VimError>): void {
    if (!feature) return
    const name = `vim: ${feature[0]!.toLowerCase()}${feature.slice(1)}`
    this.context.notSimulated(name, 'the command fails', { manual: 'node-shell.md#vim', silent: true })
  }

  showMessage(message: string, isError = false): void {
    this.message = message
    this.isError = isError
  }

  print(lines: readonly string[]): void {
    this.output = [...this.output, ...lines].slice(-this.screen.rows)
  }

  /** Reports a change of more than two lines. */
  report(lines: number, what: string): void {
    if (lines > 2) this.showMessage(`${lines} ${what}`)
  }

  screenColumn({ row, column }: Position): number {
    return columnAt(this.buffer.lines[row]!, column, this.options.tabstop)
  }

  /** The screen column after the character at a position. */
  screenColumnAfter(position: Position): number {
    const start = this.screenColumn(position)
    const char = charAt(this.buffer.lines[position.row]!, position.column) || ' '
    return start + charWidth(char, start, this.options.tabstop)
  }

  /** The cursor's screen column. In Normal mode, a cursor on a tab is at the tab's last column. */
  cursorColumn(): number {
    const { buffer, selection } = this
    const { anchor } = selection ?? {}
    const atStart = anchor && (buffer.row - anchor.row || buffer.column - anchor.column) <= 0
    const onTabEnd = buffer.line[buffer.column] === '\t' && this.mode === 'normal' && !this.options.list && !atStart
    return onTabEnd ? this.screenColumnAfter(buffer) - 1 : this.screenColumn(buffer)
  }

  /** The position in a row that is nearest to `wantedColumn`. */
  positionInRow(row: number): Position {
    this.wantedColumn ??= this.cursorColumn()
    return this.inside({ row, column: indexAt(this.buffer.lines[row]!, this.wantedColumn, this.options.tabstop) })
  }

  startOfRow(row: number): Position {
    const inside = Math.max(0, Math.min(row, this.buffer.lastRow))
    return { row: inside, column: firstNonBlank(this.buffer.lines[inside]!) }
  }

  /** Clamps a position to the buffer. Only Insert and Visual mode allow the position after a line's last character. */
  inside(position: Position): Position {
    const row = Math.max(0, Math.min(position.row, this.buffer.lastRow))
    const line = this.buffer.lines[row]!
    const max = this.mode !== 'normal' || this.selection ? line.length : lastIndex(line)
    return { row, column: Math.max(0, Math.min(position.column, max)) }
  }

  moveTo(position: Position): void {
    this.buffer.cursor = position
    this.wantedColumn = undefined
  }
}
