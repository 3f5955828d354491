import type { Span } from '../../../../preload/contract/terminal-marks.ts'
import { toned } from './printed.ts'

const tokens = /"[^"\\]*(?:\\.[^"\\]*)*":?|-?[\p{L}\p{N}_][\p{L}\p{N}_./+-]*:?/gsu

/** The keys and literals of JSON or KYAML that a printer has just written. Strings are skipped whole. */
export function jsonSpans(json: string): Span[] {
  const [key, literal] = [toned('key'), toned('literal')]
  const spans: Span[] = []
  for (const { 0: token, index } of json.matchAll(tokens)) {
    if (token.endsWith(':')) spans.push([index, token.length - 1, key])
    else if (!token.startsWith('"')) spans.push([index, token.length, literal])
  }
  return spans
}
