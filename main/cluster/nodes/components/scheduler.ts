import { kubeScheduler } from '../../../control-plane/scheduler/kube-scheduler.ts'
import type { NodeContext, ProgramEntry } from './node-context.ts'
import type { Process, Program } from '../../../kernel/machine.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { componentProgram, podProgram } from './component-programs.ts'
import { apiConnection } from './api-connection.ts'

export function schedulerPrograms({ machine, options, server }: NodeContext): ProgramEntry[] {
  const scheduler = (process: Process, context: ProcessContext): Program =>
    kubeScheduler({
      ...(options.keyPairs ? apiConnection(context) : { server }),
      clientAuthority: options.caCertificate,
      flags: context.argv.slice(1),
      readText: (path) => context.files.readText(path),
    })(process)
  // A scheduler on the pod network is a user's second scheduler.
  const runner = (context: ProcessContext): typeof podProgram =>
    context.stack === machine.stack ? componentProgram : podProgram
  return [['kube-scheduler', (context) => runner(context)(machine, 'kube-scheduler', scheduler)(context)]]
}
