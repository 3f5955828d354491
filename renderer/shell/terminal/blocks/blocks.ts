import type { IBuffer, IMarker, Terminal } from '@xterm/xterm'
import { computed, shallowReactive, shallowRef } from 'vue'
import { isSpan } from '../../../../main/text/marked-output.ts'
import type { MarkedOutput, Moment } from '../../../../preload/contract/terminal-marks.ts'
import { cursorRow, firstRowOf, lastRowOf, lineAt, linesOf } from '../cells/buffer-lines.ts'
import { OutputLog } from './output-log.ts'

/** `ended` is a command whose shell went away before it gave a status, such as `exit`. */
export type BlockState = 'running' | 'succeeded' | 'failed' | 'interrupted' | 'suspended' | 'ended'

/** One command that a shell ran, and its output. Its fields are reactive, and the rows of its markers are not. */
export interface Block {
  readonly id: number
  readonly shell: string
  /** As it was typed. It is '' if a reload brought back only the end of the output. */
  readonly text: string
  state: BlockState
  status?: number
  /** The stories of the programs that it started, oldest first. */
  storyIds: readonly string[]
  /** It has drawn on the alternate screen, as an editor or a pager does. */
  isFullScreen: boolean
  /** Known once it has ended. */
  isSilent: boolean
  /** The row in which it was typed. Clearing the screen disposes of all three markers. */
  readonly line: IMarker | undefined
  firstOutput: IMarker | undefined
  /** The first row of the output's last line. */
  lastOutput: IMarker | undefined
  /** Its output's offsets in the log. */
  readonly from: number
  to?: number
}

/** Rows of the normal buffer, both included. Without output, `last` is `first - 1`. */
export interface BlockRows {
  /** The command's own row, or `first` if that is gone. */
  readonly top: number
  readonly first: number
  readonly last: number
}

/** xterm.js updates every marker for each row that leaves a full scrollback. */
const blocksMax = 300
const statesByStatus: Readonly<Record<number, BlockState>> = { 0: 'succeeded', 130: 'interrupted', 148: 'suspended' }

const rowOf = (marker: IMarker | undefined): number | undefined =>
  marker?.isDisposed === false ? marker.line : undefined
const markersOf = ({ line, firstOutput, lastOutput }: Block): IMarker[] =>
  [line, firstOutput, lastOutput].filter((marker) => marker !== undefined)

/** Where a command's first line starts in a line that ends with it, or -1. */
export function typedAt(line: string, command: string): number {
  const [shown, typed] = [line.trimEnd(), command.split('\n', 1)[0]!.trim()]
  return shown.endsWith(typed) ? shown.length - typed.length : -1
}

/** The row of a command's dot. After `clear; COMMAND`, that is the first row of the output. */
export const dotRow = ({ line, firstOutput }: Block): number | undefined => rowOf(line) ?? rowOf(firstOutput)

/** The commands of one screen, from the shell's marks. "This computer" and an exam send none, and so have none. */
export class Blocks {
  /** Oldest first. */
  readonly all = shallowRef<readonly Block[]>([])
  readonly last = computed(() => this.all.value.at(-1))
  readonly log = new OutputLog()
  readonly #terminal: Terminal
  /** The offsets of the moments that have arrived, and that the cursor has yet to reach. */
  readonly #offsets: number[] = []
  /** Outermost first: `ssh` runs for as long as the commands of its shell do. */
  readonly #running: Block[] = []
  #offset = 0
  #count = 0
  /** The first typed row whose command has not run, and the row below all of them. A paste holds several commands. */
  #typed: IMarker | undefined
  #belowTyped: IMarker | undefined
  #isAtPrompt = false
  /** A running command that cleared the screen, and has printed no line since. */
  #cleared: Block | undefined

  constructor(terminal: Terminal) {
    this.#terminal = terminal
    terminal.parser.registerCsiHandler({ final: 'J' }, ([part = 0]) => {
      const { type, cursorX, cursorY } = terminal.buffer.active
      // BusyBox's `clear` erases from the top left corner, and so does a prompt that is redrawn there.
      const isAll = part === 2 || (part === 0 && cursorX + cursorY === 0 && !this.#isAtPrompt)
      if (isAll && type === 'normal') this.#onClear(this.#buffer.baseY)
      return false
    })
    // A reset replaces the buffer, and leaves its markers as they were.
    terminal.parser.registerEscHandler({ final: 'c' }, () => (this.#onClear(0), false))
    terminal.onResize(() => this.#dropMisplaced())
    terminal.onLineFeed(() => this.#cleared && this.#restart(cursorRow(this.#buffer) - 1))
    terminal.buffer.onBufferChange(({ type }) => {
      const block = this.#running.at(-1)
      if (block && type === 'alternate') block.isFullScreen = true
    })
  }

  /** Call with all output, before it is written to the terminal. */
  record(output: MarkedOutput): void {
    for (const mark of output.marks ?? []) if (!isSpan(mark)) this.#offsets.push(this.log.end + mark[0])
    this.log.add(output)
  }

  /** Call with each moment, when the cursor has reached it. */
  take(moment: Moment): void {
    this.#offset = this.#offsets.shift() ?? this.log.end
    if (moment.type === 'prompt') this.#prompt(moment.shell, moment.isContinued)
    else if (moment.type === 'run') this.#run(moment.shell, moment.text)
    else if (moment.type === 'end') this.#end(moment.shell, moment.status)
    else if (moment.type === 'lost') this.endAll()
    else if (moment.type === 'command') {
      const block = this.#running.at(-1)
      if (block) block.storyIds = [...block.storyIds, moment.id]
    }
  }

  /** Forgets every command, before the terminal is reset and gets its output anew. */
  reset(): void {
    this.#onClear(0)
    this.#running.length = 0
    this.#typed = this.#belowTyped = this.#cleared = undefined
    this.all.value = []
  }

  endAll(): void {
    for (const block of this.#running.splice(0)) this.#finish(block)
  }

  /** Where a command is now, unless the screen was cleared since. Rows that left the scrollback are not counted. */
  rowsOf(block: Block): BlockRows | undefined {
    const line = rowOf(block.line)
    if (block.isSilent) {
      if (line === undefined) return undefined
      const last = lastRowOf(this.#buffer, line)
      return { top: line, first: last + 1, last }
    }
    const lastLine = rowOf(block.lastOutput)
    if (lastLine === undefined && block.state !== 'running') return undefined
    const last = lastLine === undefined ? this.#lastWritten() : lastRowOf(this.#buffer, lastLine)
    const first = block === this.#cleared ? this.#buffer.baseY : (rowOf(block.firstOutput) ?? 0)
    return { top: line ?? first, first, last }
  }

  /** The offset up to which the log is known to hold a command's output. What has arrived beyond it may be a prompt. */
  endOf(block: Block): number {
    return block.to ?? this.#offsets[0] ?? this.log.end
  }

  /** The innermost command whose line or output is in a row. */
  at(row: number): Block | undefined {
    const firstRow = firstRowOf(this.#buffer, row)
    return (
      this.all.value.findLast((block) => rowOf(block.line) === firstRow) ??
      this.all.value.findLast((block) => {
        const rows = this.rowsOf(block)
        return rows && rows.first <= row && row <= rows.last
      })
    )
  }

  get #buffer(): IBuffer {
    return this.#terminal.buffer.normal
  }

  #mark(row: number): IMarker | undefined {
    const isNormal = this.#terminal.buffer.active.type === 'normal'
    return isNormal && row >= 0 ? this.#terminal.registerMarker(row - cursorRow(this.#buffer)) : undefined
  }

  #lastWritten(): number {
    return cursorRow(this.#buffer) - (this.#buffer.cursorX === 0 ? 1 : 0)
  }

  #prompt(shell: string, isContinued: boolean): void {
    // After `exec bash`, or output that was skipped, a shell is back without having told a status.
    if (this.#running.some((block) => block.shell === shell)) this.#end(shell)
    this.#isAtPrompt = true
    this.#belowTyped?.dispose()
    this.#belowTyped = undefined
    if (isContinued) return
    this.#typed?.dispose()
    this.#typed = this.#mark(firstRowOf(this.#buffer, cursorRow(this.#buffer)))
  }

  /** Finds the row in which a command was typed, and moves on to the next command of a paste. */
  #takeLine(text: string): IMarker | undefined {
    const buffer = this.#buffer
    const isFirst = this.#isAtPrompt
    if (isFirst) this.#belowTyped = this.#mark(cursorRow(buffer))
    const below = rowOf(this.#belowTyped)
    // "Clear the terminal" keeps the prompt's row and disposes of its marker.
    const from = rowOf(this.#typed) ?? (isFirst ? buffer.baseY : undefined)
    if (from === undefined || below === undefined) return undefined
    const typed = text.split('\n')
    for (const line of linesOf(buffer, from, below)) {
      const at = typedAt(line.text, text)
      if (at < 0) continue
      let next = line.firstRow
      for (let count = typed.length; count > 0; count--) next = lastRowOf(buffer, next) + 1
      this.#typed?.dispose()
      this.#typed = this.#mark(Math.min(next, below))
      // `!!` is printed again, expanded, below the line that the user typed.
      return this.#mark(isFirst && at === 0 && line.lastRow + 1 === below ? from : line.firstRow)
    }
    return isFirst ? this.#mark(from) : undefined
  }

  #run(shell: string, text: string): void {
    const line = this.#takeLine(text)
    this.#isAtPrompt = false
    if (text.startsWith('#')) line?.dispose()
    else this.#add({ shell, text, line, firstOutput: this.#mark(cursorRow(this.#buffer)), from: this.#offset })
  }

  #add(start: Pick<Block, 'shell' | 'text' | 'line' | 'firstOutput' | 'from'>): void {
    const block = shallowReactive<Block>({
      ...start,
      id: this.#count++,
      state: 'running',
      storyIds: [],
      isFullScreen: false,
      isSilent: false,
      lastOutput: undefined,
    })
    this.#running.push(block)
    const all = [...this.all.value, block]
    if (all.length > blocksMax) for (const marker of markersOf(all.shift()!)) marker.dispose()
    this.all.value = all
  }

  #end(shell: string, status?: number): void {
    // A reload brings back only the latest output, which can start in the middle of a command's.
    if (this.all.value.length === 0 && !this.#typed)
      this.#add({ shell, text: '', line: undefined, firstOutput: undefined, from: -1 })
    const index = this.#running.findLastIndex((block) => block.shell === shell)
    if (index < 0) return
    const [block, ...inner] = this.#running.splice(index)
    for (const each of inner) this.#finish(each)
    this.#finish(block!, status)
  }

  #finish(block: Block, status?: number): void {
    if (block === this.#cleared) this.#restart(cursorRow(this.#buffer))
    const last = this.#lastWritten()
    block.to = this.#offset
    block.isSilent = block.from === block.to || last < (rowOf(block.firstOutput) ?? 0)
    if (block.isSilent) block.firstOutput?.dispose()
    else block.lastOutput = this.#mark(firstRowOf(this.#buffer, last))
    if (status !== undefined) block.status = status
    block.state = status === undefined ? 'ended' : (statesByStatus[status] ?? this.#failureOf(block))
  }

  /** A program that catches Ctrl+C may exit with any status. */
  #failureOf({ from }: Block): BlockState {
    const tail = this.log.slice(Math.max(from, this.#offset - 8), this.#offset)
    return /\^C\s*$/.test(tail.map(({ data }) => data).join('')) ? 'interrupted' : 'failed'
  }

  /** xterm.js misplaces its markers when narrowing pushes whole lines out of a full scrollback. */
  #dropMisplaced(): void {
    if (this.#buffer.length < this.#terminal.options.scrollback!) return
    for (const block of this.all.value) {
      const row = rowOf(block.line)
      if (row !== undefined && typedAt(lineAt(this.#buffer, row).text, block.text) < 0)
        for (const marker of markersOf(block)) marker.dispose()
    }
  }

  #onClear(fromRow: number): void {
    for (const marker of this.all.value.flatMap(markersOf)) if (marker.line >= fromRow) marker.dispose()
    this.#cleared = this.#isAtPrompt ? undefined : this.#running.at(-1)
  }

  /** Moves the start of the output that follows a `clear` to its new row. */
  #restart(row: number): void {
    const block = this.#cleared!
    this.#cleared = undefined
    block.line?.dispose()
    block.firstOutput?.dispose()
    block.firstOutput = this.#mark(firstRowOf(this.#buffer, Math.max(0, row)))
  }
}
