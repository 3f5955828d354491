import type { Span } from '../../../../preload/contract/terminal-marks.ts'
import { toned } from './printed.ts'

/** The keys and literals of JSON that a printer has just written. No string can imitate them, as each is matched whole. */
export function jsonSpans(json: string): Span[] {
  const [key, literal] = [toned('key'), toned('literal')]
  const spans: Span[] = []
  for (const { 0: token, index } of json.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*":?|[\w.+-]+/g)) {
    if (token.endsWith(':')) spans.push([index, token.length - 1, key])
    else if (!token.startsWith('"')) spans.push([index, token.length, literal])
  }
  return spans
}
