import type { CheckLine } from '../../../preload/contract/lessons.ts'
import type { CommandSummary } from '../../../preload/contract/history.ts'

/** Whether `word` is the kind's resource, or a short form of it such as `deploy`. */
function namesKind(word: string, kind: string): boolean {
  const stem = kind.toLowerCase().replace(/y$/, '')
  return stem.startsWith(word) || (word.startsWith(stem) && /^(y|s|es|ies)$/.test(word.slice(stem.length)))
}

/**
 * Whether the learner has broken a guard, or deleted an object that a check misses. `advice` is what the step has said
 * or would do, and a deletion that it names is no mistake.
 */
export function needsUndo(
  checks: readonly CheckLine[],
  commands: readonly Pick<CommandSummary, 'deleted'>[],
  advice: readonly string[],
): boolean {
  const deleted = commands.flatMap((command) => command.deleted).map((each) => each.split('/'))
  const advised = [...advice.join('\n').matchAll(/kubectl delete ([a-z]+)/g)].map(([, word]) => word!)
  return checks.some(({ passed, guard, found = '' }) => {
    if (passed || guard) return !passed
    const [, kind, missing] = /^There is no (\w+) ([\w.-]*\w)/.exec(found) ?? []
    if (!kind || advised.some((word) => namesKind(word, kind))) return false
    return deleted.some(([resource, name]) => name === missing && namesKind(resource!, kind))
  })
}
