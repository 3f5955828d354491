import type { LineCommand } from './line-keys.ts'

/** Finds the rest of the newest history line that begins with `typed`. Of a longer command, it gives only that row. */
export function suggestionFor(typed: string, history: readonly string[]): string {
  if (typed.trim() === '') return ''
  const rest = history.findLast((line) => line.startsWith(typed))?.slice(typed.length) ?? ''
  return /^\P{Cc}*/u.exec(rest)![0]
}

/** Returns what a command takes of a suggestion: as much as it would move the cursor over, or all for Right. */
export function takenPart(suggestion: string, command: LineCommand | undefined): string {
  if (command === 'forward-char' || command === 'end-of-line') return suggestion
  return command === 'forward-word' ? /^[^\p{L}\p{N}]*[\p{L}\p{N}]*/u.exec(suggestion)![0] : ''
}
