import { isAbsolute } from 'node:path'
import type { CheckLine, CheckResult } from '../../../../preload/contract/lessons.ts'
import type { CheckProblem } from '../../../cluster/console/run-command.ts'
import { firstSentence } from '../../../text/marked-text.ts'
import type { Lesson } from '../format/lesson.ts'
import { withFinding } from '../runner/check-lines.ts'
import { wasCutShort } from '../runner/runner.ts'

/** Checks whether a line names a wrong value and goes on to say what to do. Work that is missing "yet" may have a cause. */
function hasOwnAdvice({ found = '' }: CheckLine): boolean {
  const first = firstSentence(found)
  return first !== found && !/\b(?:yet|times out|is refused|fails|does not answer|no response)\b/.test(first)
}

/** Checks whether the script's words name a failing call's caller. */
function namesCaller({ text, found = '' }: CheckLine, { caller }: CheckProblem): boolean {
  const words = `${text} ${found}`.split(/[^\w-]+/)
  return [caller?.name, caller?.namespace].every((name) => name === undefined || words.includes(name))
}

/** Checks whether the script's words begin with another object of the problem's kind. */
function isAboutAnother({ found = '' }: CheckLine, { origin }: CheckProblem): boolean {
  const [kind, name] = found.split(' ')
  return kind === origin?.kind && name !== origin?.name
}

function mayExplain(problem: CheckProblem, line: CheckLine): boolean {
  const { code, culprit } = problem
  // The learner's correction may be what was refused, unless the file has a newer one that the API server has not seen.
  if (code === 'write-refused') return !isAboutAnother(line, problem) && !line.isUnapplied
  // A policy is meant to drop some calls, and the checks make those calls too.
  const isPlainDrop = code === 'dropped' && /^spec\.(?:in|e)gress$/.test(culprit?.field ?? '')
  return !hasOwnAdvice(line) && (!isPlainDrop || namesCaller(line, problem))
}

/**
 * Gives the first failed line a problem that arose during the step as its reason. A failed request names no object, and
 * the mistake is often in an object that the check does not read. A line that has a reason keeps it.
 */
export function withNewProblem(
  result: CheckResult,
  problems: readonly CheckProblem[],
  earlierIds: ReadonlySet<string>,
): CheckResult {
  const first = result.checks.find(({ passed }) => !passed)
  const isTold = (id: string): boolean => result.checks.some(({ finding }) => finding?.id === id)
  if (!first || first.finding) return result
  const problem = problems.find((each) => !earlierIds.has(each.id) && mayExplain(each, first))
  if (!problem || isTold(problem.id)) return result
  return { ...result, checks: result.checks.map((line) => (line === first ? withFinding(line, problem) : line)) }
}

/** Drops what a script printed beside its checklist, such as a tool's errors. Other authors may print on purpose. */
export function withoutRawOutput(result: CheckResult, { id, purpose }: Pick<Lesson, 'id' | 'purpose'>): CheckResult {
  const isExplained = result.checks.some(({ passed }) => !passed) && !wasCutShort(result.output)
  return isExplained && (purpose || !isAbsolute(id)) ? { ...result, output: '' } : result
}
