import type { ClusterConfiguration } from '../cluster-configuration.ts'
import type { Run } from '../run.ts'
import { NotSimulatedError } from '../../../kernel/not-simulated.ts'

/** A step of `kubeadm init`, `join` or `upgrade`. The name is a path, such as `certs/apiserver`. */
export type Phase = readonly [name: string, run: (run: Run, config: ClusterConfiguration) => Promise<void>]

/** The phases that a command runs: those that `phase NAME…` names, or else all but `--skip-phases`. */
export function chosenPhases(run: Run, phases: readonly Phase[]): Phase[] {
  const select = (path: string): Phase[] => {
    const found = phases.filter(([name]) => `${name}/`.startsWith(`${path.replace(/\/all$/, '')}/`))
    if (found.length > 0) return found
    throw new Error(`invalid phase name: ${path}; the phases are:\n${phases.map(([name]) => `  ${name}`).join('\n')}`)
  }
  const [, ...path] = run.flags.subcommand
  if (path.length > 0) return select(path.join('/'))
  const skipped = run.list('skip-phases').flatMap(select)
  return phases.filter((phase) => !skipped.includes(phase))
}

export async function runPhases(run: Run, config: ClusterConfiguration, phases: readonly Phase[]): Promise<void> {
  for (const [name, phase] of phases) {
    await phase(run, config).catch((error: Error) => {
      if (error instanceof NotSimulatedError || error.message.startsWith('error execution phase')) throw error
      throw new Error(`error execution phase ${name}: ${error.message}`, { cause: error })
    })
  }
}
