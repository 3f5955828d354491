import type { Span, Tone } from '../../../../preload/contract/terminal-marks.ts'
import { toned } from '../../common/marks/printed.ts'

/** The spans of a unified diff. Each line of a compared file follows a sign or a space, so none can imitate another. */
export function diffSpans(diff: string): Span[] {
  const spans: Span[] = []
  let at = 0
  let isInHunk = false
  for (const line of diff.split('\n')) {
    if (line.startsWith('diff ')) isInHunk = false
    else if (line.startsWith('@@')) isInHunk = true
    const tone = isInHunk ? hunkTones[line.charAt(0)] : 'muted'
    if (tone && line.trim() !== '') spans.push([at, line.trimEnd().length, toned(tone)])
    at += line.length + 1
  }
  return spans
}

const hunkTones: Readonly<Record<string, Tone>> = { '+': 'added', '-': 'removed', '@': 'muted' }
