import type { Process } from '../../../kernel/machine.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { runtimeState } from '../../../node/runtime/state.ts'

/** How the kubelet or a runtime was started. */
export type Invocation = Pick<ProcessContext, 'argv' | 'clock' | 'cwd' | 'files' | 'hostname' | 'settings'> &
  Partial<Pick<ProcessContext, 'which'>>

/** For a preinstalled unit, which starts without the cost of the machine's login environment. */
export function unitInvocation({ machine, clock }: Process, argv: readonly string[]): Invocation {
  const { files, hostname } = runtimeState(machine)
  return { argv, clock, cwd: '/', files, hostname, settings: undefined }
}
