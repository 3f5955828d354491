import { sep } from 'node:path'
import type { CheckResult } from '../../../../preload/contract/lessons.ts'
import { builtInFolder } from '../format/catalogue.ts'
import type { Lesson } from '../format/lesson.ts'

/** In these the sentence is all the guidance that a learner gets unasked, so it is needed from the start, in plain words. */
const strictKinds: readonly Lesson['kind'][] = ['tour', 'repair', 'incident', 'exam']

/** The failed lines that must say what they found, and do not. Only built-in lessons have to. */
export function unexplainedLines(
  { kind, folder }: Lesson,
  { checks }: CheckResult,
  after: 'setup' | 'wrong answer',
): string[] {
  const isStrict = strictKinds.includes(kind)
  const applies = isStrict || (kind === 'task' && after === 'wrong answer')
  if (!applies || !folder?.startsWith(builtInFolder() + sep)) return []
  return checks
    .filter(({ passed, found, isToolError }) => !passed && (!found || (isStrict && isToolError)))
    .map(({ text, found }) => (found ? `${text} (${found})` : text))
}
