import { kubeScheduler } from '../../../control-plane/scheduler/kube-scheduler.ts'
import type { NodeContext, ProgramEntry } from './node-context.ts'
import type { Process, Program } from '../../../kernel/machine.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { controlPlaneProgram } from './component-programs.ts'
import { apiConnection } from './api-connection.ts'
import { ComponentFiles } from './component-files.ts'
import { secureServing } from './secure-serving.ts'

export function schedulerPrograms(node: NodeContext): ProgramEntry[] {
  const scheduler = (process: Process, context: ProcessContext): Program =>
    kubeScheduler({
      serving: secureServing(process, context, 10_259),
      ...apiConnection(context),
      flags: context.argv.slice(1),
      readText: (path) => new ComponentFiles(context).read(path),
    })(process)
  return [['kube-scheduler', controlPlaneProgram(node, 'kube-scheduler', scheduler)]]
}
