import type { ObjectWrite } from '../../../preload/contract/evidence.ts'
import type { CommandSummary } from '../../../preload/contract/history.ts'
import type { Problem } from '../../../main/explain/diagnosis/problems.ts'
import { code, firstSentence, prose, type Prose } from '../../../main/text/marked-text.ts'

/** When the user made the change that a finding blames, or else last wrote the object to edit. */
function changedAt({ diagnosis, culprit: blamed }: Problem, writes: () => readonly ObjectWrite[]): number | undefined {
  const { history } = diagnosis
  // No object is at fault for a wait, so the one that waits stands in.
  const culprit = diagnosis.remedy ? (blamed ?? diagnosis.origin) : blamed
  // The command changed objects, so an edit of a node's file is not its doing.
  const { change } = history ?? {}
  if (change) return 'kind' in change.target && !change.byWorkload ? change.time : undefined
  if (history?.worked) return undefined
  const { name, namespace = '' } = culprit?.metadata ?? {}
  return writes().findLast(
    ({ object, workload }) =>
      !workload && object.kind === culprit?.kind && object.name === name && object.namespace === namespace,
  )?.time
}

/** The first problem that the last command to change anything has led to. */
export function consequenceOf(
  command: CommandSummary,
  problems: readonly Problem[],
  writes: () => readonly ObjectWrite[],
): Problem | undefined {
  if (command.failed) return undefined
  const { startedAt, endedAt = Infinity } = command
  return problems.find((problem) => {
    const time = changedAt(problem, writes)
    return time !== undefined && time >= startedAt && time <= endedAt
  })
}

/** One line on a problem that a command has led to. */
export function consequenceText({ title }: CommandSummary, { diagnosis: { cause, remedy } }: Problem): Prose {
  return prose`${code(title)} led to a problem. ${firstSentence(cause)}${remedy ? prose` ${remedy.offer}` : ''}`
}
