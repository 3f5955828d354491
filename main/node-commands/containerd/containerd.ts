import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { containerdConfig } from '../../node/runtime/containerd-config.ts'
import type { Program } from '../../node/runtime/processes/program.ts'
import { readOptions } from '../../programs/lib/options.ts'
import type { Host } from '../host/host.ts'
import { containerdOptions } from './options.ts'

const manual = 'differences.md#node-tools'

export function containerd({ state }: Host, daemon: Program): Program {
  return async (context) => {
    const { flags, operands } = await readOptions(context, containerdOptions)
    const command = operands.join(' ')
    if (flags.has('v'))
      await context.stdout.write(`containerd github.com/containerd/containerd/v2 ${state.identity.version}\n`)
    else if (command === 'config default') await context.stdout.write(containerdConfig(false))
    else if (command === '') return daemon(context)
    else
      throw new NotSimulatedError(`containerd ${command}`, 'of its commands, only "config default" works', { manual })
    return 0
  }
}
