import { unmarked } from '../../../../main/text/marked-text.ts'
import type { LineAnatomy, ExplainedPart } from '../../../../preload/contract/anatomy.ts'

/** The innermost part that holds the cursor, or else the last one before it. */
export function partAt(parts: readonly ExplainedPart[], cursor: number): ExplainedPart | undefined {
  const begun = parts.filter(({ start, end }) => start <= cursor && start < end)
  return begun.findLast(({ end }) => cursor <= end) ?? begun.at(-1)
}

export const spokenPart = ({ text, words, label, help, problem }: ExplainedPart): string =>
  `${text ?? words.join(' ')}: ${[label, help, problem].filter(Boolean).join(', ')}.`

export const spokenEffects = ({ effects, remark }: LineAnatomy): string =>
  [...effects.map(({ text }) => unmarked(text)), remark ?? ''].join(' ').trim()
