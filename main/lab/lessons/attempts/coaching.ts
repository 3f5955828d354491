import { isAbsolute } from 'node:path'
import type { CheckFinding, CheckResult } from '../../../../preload/contract/lessons.ts'
import type { Lesson } from '../format/lesson.ts'
import { withFinding } from '../runner/check-lines.ts'
import { wasCutShort } from '../runner/runner.ts'

/**
 * Gives the first failed line a problem that arose during the step as its reason. A failed request names no object, and
 * the mistake is often in an object that the check does not read. A line that has a reason keeps it.
 */
export function withNewProblem(
  result: CheckResult,
  problems: readonly CheckFinding[],
  earlierIds: ReadonlySet<string>,
): CheckResult {
  const first = result.checks.find(({ passed }) => !passed)
  const isTold = (id: string): boolean => result.checks.some(({ finding }) => finding?.id === id)
  const problem = problems.find(({ id }) => !earlierIds.has(id))
  if (!first || first.finding || !problem || isTold(problem.id)) return result
  return { ...result, checks: result.checks.map((line) => (line === first ? withFinding(line, problem) : line)) }
}

/** Drops what a script printed beside its checklist, such as a tool's errors. Other authors may print on purpose. */
export function withoutRawOutput(result: CheckResult, { id, purpose }: Pick<Lesson, 'id' | 'purpose'>): CheckResult {
  const isExplained = result.checks.some(({ passed }) => !passed) && !wasCutShort(result.output)
  return isExplained && (purpose || !isAbsolute(id)) ? { ...result, output: '' } : result
}
