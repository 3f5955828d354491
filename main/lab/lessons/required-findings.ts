import { sep } from 'node:path'
import type { CheckResult } from '../../../preload/contract/lessons.ts'
import { builtInFolder } from './catalogue.ts'
import type { Lesson } from './lesson.ts'

const kinds: readonly Lesson['kind'][] = ['task', 'repair', 'incident']

/** The failed lines that must say what they found, and do not. Only built-in lessons have to. */
export function unexplainedLines({ kind, folder }: Lesson, { checks }: CheckResult): string[] {
  if (!kinds.includes(kind) || !folder?.startsWith(builtInFolder() + sep)) return []
  return checks.filter(({ passed, found }) => !passed && !found).map(({ text }) => text)
}
