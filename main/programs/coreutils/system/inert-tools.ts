import type { Program } from '../../../node/runtime/processes/program.ts'
import type { OptionTable } from '../../lib/option-table.ts'
import { readOptions } from '../../lib/options.ts'
import { reniceOptions } from '../processes/options.ts'
import { dmesgOptions, logreadOptions, mesgOptions, syncOptions } from './options.ts'

/** Commands that have nothing to do in the simulation. Each checks its options, and succeeds. */

const inert =
  (table: OptionTable, note?: readonly [feature: string, instead: string]): Program =>
  async (context) => {
    await readOptions(context, table, { words: context.argv.slice(1).filter((word) => !/^-\d+$/.test(word)) })
    if (note) context.notSimulated(...note)
    return 0
  }

export const dmesg = inert(dmesgOptions, ["the kernel's log", 'dmesg prints nothing'])
export const logread = inert(logreadOptions, ["syslogd's buffer", 'logread prints nothing'])
export const mesg = inert(mesgOptions)
export const renice = inert(reniceOptions, ['the effect of renice', 'all processes are scheduled alike'])
export const sync = inert(syncOptions)
