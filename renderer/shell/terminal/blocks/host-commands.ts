import type { IBuffer } from '@xterm/xterm'
import type { CommandSummary } from '../../../../preload/contract/history.ts'
import { cursorRow, firstRowOf, linesOf, type BufferLine } from '../cells/buffer-lines.ts'

/** What was typed after the prompt, as far as the lab knows it. Of the user's own shell, it knows only the title. */
const typedOf = ({ line, title, machine }: CommandSummary): string | undefined =>
  machine === '' ? title : line?.split('\n')[0]?.trimEnd()

function startOf(text: string, command: CommandSummary): number {
  const typed = typedOf(command)
  if (!typed) return -1
  const start = command.machine === '' ? text.indexOf(typed) : text.length - typed.length
  return start >= 2 && text.startsWith(typed, start) && /[$#%>❯] $/.test(text.slice(0, start)) ? start : -1
}

/**
 * The command that a line of the scrollback ran. The user's own shell sends no marks, so equal lines are matched to their runs
 * by counting from the newest.
 */
export function commandAt(lines: readonly string[], commands: readonly CommandSummary[]): CommandSummary | undefined {
  const [text = '', ...later] = lines
  const runs = new Map<unknown, CommandSummary>()
  for (const command of commands) {
    if (startOf(text, command) < 0) continue
    // One line can run several commands.
    const run = command.lineId ?? command.id
    if (!runs.has(run)) runs.set(run, command)
  }
  const [newest] = runs.values()
  return newest && [...runs.values()][later.filter((each) => startOf(each, newest) >= 0).length]
}

/** The story of a line in a "This computer" tab, and where its command starts. */
export function hostCommandOf(
  buffer: IBuffer,
  { text, firstRow }: BufferLine,
  commands: readonly CommandSummary[],
): { story: CommandSummary; at: number } | undefined {
  if (!commands.some((each) => startOf(text.trimEnd(), each) >= 0)) return undefined
  // The line at the cursor has not been entered.
  const entered = linesOf(buffer, firstRow, firstRowOf(buffer, cursorRow(buffer)))
  const story = commandAt(
    Array.from(entered, (line) => line.text.trimEnd()),
    commands,
  )
  return story && { story, at: startOf(text.trimEnd(), story) }
}
