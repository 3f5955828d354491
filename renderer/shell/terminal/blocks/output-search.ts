import type { BufferLine } from '../cells/buffer-lines.ts'

export interface Match {
  readonly line: BufferLine
  readonly at: number
}

/** Finds text, ignoring case. Each match is as long as `query`. */
export function findMatches(lines: readonly BufferLine[], query: string): Match[] {
  if (query === '') return []
  // Lower case can be longer than the text, which would move the matches.
  const pattern = new RegExp(query.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'), 'giu')
  const matches: Match[] = []
  for (const line of lines) for (const { index } of line.text.matchAll(pattern)) matches.push({ line, at: index })
  return matches
}
