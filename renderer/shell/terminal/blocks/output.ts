import type { ITerminalInitOnlyOptions, Terminal } from '@xterm/xterm'
import { printedLines } from '../cells/buffer-lines.ts'
import { createXterm, type XtermOptions } from '../xterm.ts'
import type { Block, Blocks } from './blocks.ts'

/** A row takes 12 bytes for each column, while its output is open. */
const outputRowsMax = 50_000
/** The escapes that set colours and styles. */
const colours = /\p{Cc}(?<![\t\r\n])\[[\d;:]*m/gu

export const cutNote = 'The start of this output is no longer kept.'

/** For a terminal in which one command's output is written again. */
export const outputOptions: XtermOptions = { disableStdin: true, scrollback: outputRowsMax }

export const hasOverflowed = (terminal: Terminal): boolean => terminal.buffer.normal.baseY >= outputRowsMax

/** Whether a command has left any output. What an editor shows on its own screen is not output. */
export const hasOutput = (blocks: Blocks, block: Block): boolean =>
  !block.isSilent &&
  !(block.state === 'running' && block.isFullScreen) &&
  blocks.endOf(block) > Math.max(block.from, blocks.log.start)

/** A command's output as plain text, without its last line break. A line that wrapped is one line. */
export async function outputText(
  blocks: Blocks,
  block: Block,
  size: ITerminalInitOnlyOptions,
): Promise<{ text: string; isCut: boolean }> {
  const isCut = block.from < blocks.log.start
  const printed = blocks.log
    .slice(block.from, blocks.endOf(block))
    .map(({ data }) => data)
    .join('')
  // This keeps tabs, which a terminal turns into spaces.
  const plain = printed.replace(colours, '').replace(/\r+\n/g, '\n')
  if (!/[^\P{Cc}\t\n]/u.test(plain)) return { text: plain.replace(/\n$/, ''), isCut }

  // The program moved the cursor, as a progress bar does, so only a terminal knows what remains.
  const terminal = createXterm({ ...size, ...outputOptions })
  await new Promise<void>((resolve) => terminal.write(printed, resolve))
  const lines = printedLines(terminal.buffer.normal)
  const result = { text: lines.map(({ text }) => text).join('\n'), isCut: isCut || hasOverflowed(terminal) }
  terminal.dispose()
  return result
}
