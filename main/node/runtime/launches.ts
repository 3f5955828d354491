import type { Machine } from '../../kernel/machine.ts'
import type { ProcessContext } from './processes/program.ts'

/** A component's last start on a machine. It outlives the process, so that the observer can say how that ended. */
export interface Launch {
  readonly context: ProcessContext
  readonly time: number
  /** The error on which it exited. */
  error?: string
}

const byContext = new WeakMap<ProcessContext, Launch>()
const byMachine = new WeakMap<Machine, Map<string, Launch>>()

/** For the observer; the simulation never reads it. A second copy does not replace the one that runs. */
export function recordLaunch(machine: Machine, name: string, context: ProcessContext): Launch {
  const launch = { context, time: machine.kernel.now() }
  byContext.set(context, launch)
  const launches = byMachine.get(machine) ?? new Map<string, Launch>()
  const onlyPrints = context.argv.some((word) => /^(--?version(=.*)?|--?help|-h)$/.test(word))
  if (!machine.process(name) && !onlyPrints) byMachine.set(machine, launches.set(name, launch))
  return launch
}

export function launchFailed(context: ProcessContext, error: string | undefined): void {
  const launch = byContext.get(context)
  if (launch) launch.error = error
}

export const launchOf = (machine: Machine, name: string): Launch | undefined => byMachine.get(machine)?.get(name)
