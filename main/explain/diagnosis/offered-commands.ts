/**
 * A command that is offered works as it is shown, so it is never masked. One that holds a secret value gives way to an
 * equivalent that does not, or else is marked, and views withhold it.
 */
import type { ShellCommand } from '../../../preload/contract/finding.ts'
import { maskedCommand, maskedLine } from '../../../preload/contract/secret-values.ts'
import { mask, type TextMask } from '../../api/machinery/masking/text-mask.ts'
import { memoize } from '../../api/machinery/memoize.ts'
import { commandText } from '../../text/shell-command.ts'
import { equivalentsOf } from './history/without-values.ts'
import type { Snapshot } from './snapshot.ts'

export interface OfferedCommand {
  readonly line: string
  /** Show it only on request. */
  readonly hasSecrets: boolean
  /** Set for a command of an undo. */
  readonly source?: ShellCommand
}

const unmasked = (line: string): string => line

const linesMax = 2_000
/** Each pass offers the same commands again. */
const hasCredentials = memoize((line) => maskedLine(line).includes(mask), linesMax)

/** Whether a line has credentials in its flags, or a value that `masked` knows. */
export const lineHasSecrets = (line: string, masked = unmasked): boolean =>
  hasCredentials(line) || masked(line) !== line

function hasSecrets(command: ShellCommand, masked = unmasked): boolean {
  const line = commandText(command)
  return command.hasSecrets === true || masked(commandText(maskedCommand(command))) !== line
}

/** The command itself, unless it holds a secret value. */
export function offerable(command: ShellCommand, snapshot: Snapshot, masked: TextMask): ShellCommand {
  if (command.hasSecrets || !hasSecrets(command, masked)) return command
  const equivalent = equivalentsOf(command, snapshot, masked).find((each) => !hasSecrets(each, masked))
  return equivalent ?? { ...command, hasSecrets: true }
}

export const offered = (source: ShellCommand): OfferedCommand => ({
  line: commandText(source),
  hasSecrets: hasSecrets(source),
  source,
})

export interface ListedCommands {
  readonly commands: readonly string[]
  /** Why there are no commands, and how to get them. */
  readonly withheld?: string | undefined
}

/** All steps or none, because a later one can do harm without the earlier. */
export function listedCommands(commands: readonly OfferedCommand[], showSecrets: boolean): ListedCommands {
  if (showSecrets || !commands.some((each) => each.hasSecrets)) return { commands: commands.map(({ line }) => line) }
  return { commands: [], withheld: 'the command holds a secret value; --show-secrets prints it' }
}
