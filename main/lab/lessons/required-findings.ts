import { sep } from 'node:path'
import type { CheckResult } from '../../../preload/contract/lessons.ts'
import { builtInFolder } from './catalogue.ts'
import type { Lesson } from './lesson.ts'
import { readPathsFile } from './study-paths.ts'

const kinds: readonly Lesson['kind'][] = ['task', 'repair', 'incident']
/** Paths whose lessons may have lines that do not say what they found. */
const exemptPaths = ['foundations', 'security']

/** The failed lines that must say what they found, and do not. Only built-in lessons have to. */
export function unexplainedLines({ id, kind, folder }: Lesson, { checks }: CheckResult): string[] {
  if (!kinds.includes(kind) || !folder?.startsWith(builtInFolder() + sep)) return []
  const isExempt = readPathsFile().some(
    (path) => exemptPaths.includes(path.id) && path.sections.some(({ lessons }) => lessons.includes(id)),
  )
  return isExempt ? [] : checks.filter(({ passed, found }) => !passed && !found).map(({ text }) => text)
}
