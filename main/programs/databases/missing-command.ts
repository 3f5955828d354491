import { noteText } from '../../kernel/not-simulated.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { serversManual } from './directive-table.ts'

/** Logs the note for a real command that a server lacks, and returns it as the message of the client's error. */
export function missingCommand(context: ProcessContext, feature: string): string {
  const instead = 'the command fails'
  context.notSimulated(feature, instead, { ...serversManual, fatal: true })
  return noteText({ feature, instead })
}

/** Whether a list, separated by white space, has this name. */
export const isListed = (list: string, name: string): boolean => name !== '' && list.split(/\s+/).includes(name)
