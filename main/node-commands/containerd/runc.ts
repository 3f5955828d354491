import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { readOptions } from '../../programs/lib/options.ts'
import { runcOptions } from './options.ts'

export const runc: Program = async (context) => {
  const [command = 'without a command'] = (await readOptions(context, runcOptions, { stop: true })).operands
  throw new NotSimulatedError(`runc ${command}`, 'only --version works; use crictl', {
    manual: 'differences.md#node-tools',
  })
}
