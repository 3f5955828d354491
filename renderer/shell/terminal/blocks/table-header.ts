import type { Terminal } from '@xterm/xterm'
import type { MarkedLine, SpanIndex } from '../links/span-index.ts'
import type { MarkedWriter } from '../marked-writer.ts'
import type { Block, Blocks } from './blocks.ts'

/** Warnings can come before a table. */
const rowsBeforeMax = 5

const columnsOf = ({ spans }: MarkedLine): number[] =>
  spans.filter(([, , { type }]) => type === 'column').map(([at]) => at)

/** Finds the header to keep in sight while a terminal shows the middle of a table. */
export class TableHeaders {
  readonly #terminal: Terminal
  readonly #blocks: Blocks
  readonly #spans: SpanIndex
  /** How many tables each command has printed. */
  readonly #tables = new WeakMap<Block, number>()

  constructor(terminal: Terminal, writer: Pick<MarkedWriter, 'onRun'>, blocks: Blocks, spans: SpanIndex) {
    this.#terminal = terminal
    this.#blocks = blocks
    this.#spans = spans
    writer.onRun((run) => {
      const headers = new Set(run.filter(({ meaning }) => meaning.type === 'column').map(({ line }) => line))
      const block = blocks.last.value
      if (block && headers.size > 0) this.#tables.set(block, (this.#tables.get(block) ?? 0) + headers.size)
    })
  }

  /** The header of the table in the two top rows, if that is its command's only table and the header is out of sight. */
  current(): string | undefined {
    const { type, viewportY } = this.#terminal.buffer.active
    const block = type === 'normal' ? this.#blocks.at(viewportY) : undefined
    const rows = block && this.#tables.get(block) === 1 && this.#blocks.rowsOf(block)
    if (!rows || rows.first >= viewportY || rows.last <= viewportY) return undefined
    const above = this.#spans.read(rows.first, Math.min(rows.first + rowsBeforeMax, viewportY - 1))
    const header = above.find((line) => columnsOf(line).length > 0)
    // A header that wraps would cover several rows.
    if (!header || header.lastRow > header.firstRow) return undefined
    // The command may have printed something else after its table.
    const [, second] = columnsOf(header)
    const [below] = this.#spans.read(viewportY + 1)
    return second !== undefined && /^ {2}\S$/.test(below!.text.slice(second - 2, second + 1)) ? header.text : undefined
  }
}
