/** Names a field in a sentence about a marked line. */
import type { Prose } from '../../../text/marked-text.ts'
import { code } from '../base/advice.ts'

const wholeLengthMax = 60
const tailLengthMax = 40

export const isLongPath = (path: string): boolean => path.length > wholeLengthMax

/** Keeps only the last steps of a long path, which would hide the word that matters. */
export function shownField(path: string): Prose {
  if (!isLongPath(path)) return code(path)
  const steps = path.match(/(?:\[[^[\]]*\]|[^.])+/g) ?? []
  let tail = steps.pop() ?? path
  for (const step of steps.reverse()) {
    if (step.length + tail.length >= tailLengthMax) break
    tail = `${step}.${tail}`
  }
  return code(tail)
}
