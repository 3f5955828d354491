import type { ClusterConfiguration } from '../cluster-configuration.ts'
import type { Run } from '../run.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

/** A step of `kubeadm init` or `join`. The name is a path, such as `certs/apiserver`. */
export type Phase = readonly [name: string, run: (run: Run, config: ClusterConfiguration) => Promise<void>]

export async function runPhases(run: Run, config: ClusterConfiguration, phases: readonly Phase[]): Promise<void> {
  for (const [name, phase] of phases) {
    await phase(run, config).catch((error: Error) => {
      if (error instanceof NotSimulatedError || error.message.startsWith('error execution phase')) throw error
      throw new Error(`error execution phase ${name}: ${error.message}`, { cause: error })
    })
  }
}
