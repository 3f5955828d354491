import type { Span, SpanMeaning, Tone } from '../../../../preload/contract/terminal-marks.ts'
import { memoized } from './memoized.ts'

/** Text and what it means, as the arguments of `Streams.out`. Only a terminal that takes marks calls `spans`. */
export type Printed = readonly [text: string, spans?: () => readonly Span[]]

export const toned = memoized((tone: Tone): SpanMeaning => ({ type: 'tone', tone }))

/** Text of one line that has one meaning. */
export const marked = (text: string, meaning: () => SpanMeaning | undefined): Printed => [
  text,
  () => spansOf(text, meaning()),
]

export const inTone = (text: string, tone: Tone): Printed => marked(text, () => toned(tone))

/** The span of a whole text. Text with a control character gets none, since it may not show where it is. */
export const spansOf = (text: string, meaning: SpanMeaning | undefined): Span[] =>
  meaning && /^\P{Cc}+$/u.test(text) ? [[0, text.length, meaning]] : []

export function joined(parts: readonly (Printed | string)[]): Printed {
  const texts = parts.map((part) => (typeof part === 'string' ? part : part[0]))
  const spans = (): Span[] => {
    const all: Span[] = []
    let start = 0
    parts.forEach((part, index) => {
      if (typeof part !== 'string')
        for (const [at, length, meaning] of part[1]?.() ?? []) all.push([start + at, length, meaning])
      start += texts[index]!.length
    })
    return all
  }
  return [texts.join(''), spans]
}
