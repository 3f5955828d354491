import { structuredPatch } from 'diff'

export interface DiffLine {
  readonly type: 'added' | 'removed' | 'context' | 'gap'
  readonly text: string
}

/** With more changed lines, the diff replaces the whole text. */
const editsMax = 1_000
const lineLengthMax = 500

/** A unified diff, with very long lines cut. */
export function diffLines(before: string, after: string): DiffLine[] {
  const patch = structuredPatch('', '', before, after, '', '', { context: 3, maxEditLength: editsMax })
  const whole = (sign: string, text: string): string[] =>
    text
      .split('\n')
      .slice(0, -1)
      .map((line) => sign + line)
  const lines = patch?.hunks.flatMap((hunk) => ['⋯', ...hunk.lines]).slice(1) ?? [
    ...whole('-', before),
    ...whole('+', after),
  ]
  return lines.map((line) => ({
    type: ({ '+': 'added', '-': 'removed', ' ': 'context' } as const)[line.charAt(0)] ?? 'gap',
    text: line.length > lineLengthMax ? `${line.slice(0, lineLengthMax)}… (${line.length} characters)` : line,
  }))
}
