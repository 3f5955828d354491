import { isSpan, withCarriageReturns } from '../../main/text/marked-output.ts'
import type { Mark, SpanMeaning } from '../../preload/contract/terminal-marks.ts'

export interface ShownSpan {
  readonly text: string
  readonly meaning: SpanMeaning
}

/** Reads the spans of one write. Throws unless each is in order, within one line and, for an object, holds its name. */
export function checkedSpans(text: string, marks: readonly Mark[]): ShownSpan[] {
  let end = 0
  return marks.filter(isSpan).map(([at, length, meaning]) => {
    const own = text.slice(at, at + length)
    const fault =
      (at < end && 'is out of order') ||
      (own.length < length && 'ends after the text') ||
      (/[\r\n]/.test(own) && 'leaves its line') ||
      (own.trim() !== own && 'starts or ends in a space') ||
      (meaning.type === 'object' && !own.includes(meaning.name) && `lacks the name ${meaning.name}`)
    if (fault) throw new Error(`The ${meaning.type} span ${JSON.stringify(own)} at ${at} ${fault}, in:\n${text}`)
    end = at + length
    return { text: own, meaning }
  })
}

/** `checkedSpans` for what a terminal shows, which has CR before each LF. */
export const terminalSpans = (shown: string, marks: readonly Mark[] = []): ShownSpan[] =>
  checkedSpans(shown, withCarriageReturns(marks, shown))

/** A span in one line, such as `web: Pod default/web`, `Running: running` or `NAME: column`. */
export function spanText({ text, meaning }: ShownSpan): string {
  if (meaning.type !== 'object') return `${text}: ${meaning.type === 'column' ? 'column' : meaning.tone}`
  return `${text}: ${meaning.kind} ${meaning.namespace && `${meaning.namespace}/`}${meaning.name}`
}
