import type { CheckLine } from '../../../preload/contract/lessons.ts'
import type { TraceGroup } from '../../shared/stores/group-traces.ts'

/** Whether the learner has broken a guard, or deleted an object that a check misses. */
export function needsUndo(checks: readonly CheckLine[], commands: readonly TraceGroup[]): boolean {
  const deleted = commands.flatMap(({ shown }) =>
    shown.flatMap(({ root }) => /\bDELETE [^?\s]*\/([^/?\s]+)/.exec(root.name)?.[1] ?? []),
  )
  return checks.some(({ passed, guard, found = '' }) => {
    const missing = /^There is no \w+ ([\w.-]*\w)/.exec(found)?.[1]
    return !passed && (guard === true || deleted.includes(missing ?? ''))
  })
}
