import type { TypedCommand } from '../../../preload/contract/moment.ts'
import { beforeCommand, type BranchTarget } from '../../shared/stores/branches.ts'
import { isOutside, isRead, type TraceGroup } from '../../shared/stores/group-traces.ts'

export interface GoBackChoice extends BranchTarget {
  readonly text: string
  readonly where: string
  readonly time: number
}

const labelLengthMax = 60

/** The lines typed on the nodes, and the writes from the window or the user's computer. Newest first. */
export function goBackChoices(typed: readonly TypedCommand[], commands: readonly TraceGroup[]): GoBackChoice[] {
  const lines = typed.map(({ machine, text, before }): GoBackChoice => {
    const line = text.replace(/\s+/g, ' ')
    const label = `before ${line.length > labelLengthMax ? `${line.slice(0, labelLengthMax - 1)}…` : line}`
    return { point: { type: 'exact', ...before }, label, text: line, where: machine, time: before.time }
  })
  const writes = commands
    .filter(({ shown }) => shown.some((trace) => isOutside(trace) && !isRead(trace)))
    .map((group) => ({ ...beforeCommand(group), text: group.title, where: 'this computer', time: group.startedAt }))
  return [...lines, ...writes].sort((a, b) => b.time - a.time)
}
