import type { Terminal } from '@xterm/xterm'

/** It ends at its first `$` or `#`. A continued command, such as a here-document, has `> ` instead. */
const prompt = /^(?!> )(?:.*@([\w.-]+):)?[^$#]*[$#] ?$/

/**
 * The machine that the prompt names, or '' for none, while a node's shell waits for a new command. That shell alone
 * turns on bracketed paste outside the alternate screen.
 */
export function emptyPromptMachine({
  buffer: { active },
  modes,
}: Pick<Terminal, 'buffer' | 'modes'>): string | undefined {
  if (active.type !== 'normal' || !modes.bracketedPasteMode) return undefined
  const cursorRow = active.baseY + active.cursorY
  let row = cursorRow
  while (row > 0 && active.getLine(row)?.isWrapped) row--
  let line = ''
  for (; row <= cursorRow || active.getLine(row)?.isWrapped; row++)
    line += active.getLine(row)?.translateToString() ?? ''
  const found = prompt.exec(line.trimEnd())
  return found ? (found[1] ?? '') : undefined
}
