/** The commands of one typed line, taken as a whole. */
import type { CommandSummary } from '../../../../preload/contract/history.ts'
import type { Outcome } from '../../../../preload/contract/story.ts'
import type { Prose } from '../../../text/marked-text.ts'

/** Lists the commands of a command's line, oldest first. `commands` is newest first. */
export function lineOf(command: CommandSummary, commands: readonly CommandSummary[]): CommandSummary[] {
  const line = command.lineId === undefined ? [] : commands.filter(({ lineId }) => lineId === command.lineId)
  return line.length > 0 ? line.reverse() : [command]
}

/** Finds the first failure that the line had no plan for. Later ones often only follow from it. */
export const failureIn = (line: readonly CommandSummary[]): CommandSummary | undefined =>
  line.find(({ failed, isTested }) => failed && !isTested)

/** A read that worked has nothing to wait for. A call can get an error although its client exits with 0. */
export const needsOutcome = ({ notable, hasCalls, failed }: CommandSummary): boolean =>
  !failed && (notable || hasCalls === true)

export interface LinePart {
  readonly command: CommandSummary
  /** Undefined while its story has not been read. */
  readonly state: Outcome['state'] | undefined
  readonly title: Prose | undefined
}

export function partOf(command: CommandSummary, outcome: Outcome | undefined): LinePart {
  if (needsOutcome(command)) return { command, state: outcome?.state, title: outcome?.title }
  if (command.failed) return { command, state: 'failed', title: undefined }
  return { command, state: command.exitCode === undefined ? 'waiting' : 'done', title: undefined }
}

export const hasFailed = ({ state }: LinePart): boolean => state === 'failed' || state === 'failing'

/**
 * Chooses the command whose story stands for a line, however the line is opened. That is the first that failed, or else
 * the first change that waits, or else the last that did something. A failure that the line expects is passed over.
 */
export function storyOfLine(parts: readonly LinePart[]): CommandSummary | undefined {
  const meant = parts.filter(({ command }) => !command.isTested)
  const chosen =
    meant.find(({ command }) => command.failed) ??
    meant.find(hasFailed) ??
    meant.find(({ state, command }) => state === 'waiting' && needsOutcome(command)) ??
    meant.findLast(({ command }) => needsOutcome(command)) ??
    meant.findLast(({ command }) => command.wrote) ??
    meant.at(-1)
  return (chosen ?? parts.at(-1))?.command
}
