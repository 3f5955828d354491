import type { FailureCause } from './failure-cause.ts'

/** A network stack. Those of pods have their machine's as their parent. */
interface Place {
  readonly parent?: object | undefined
}

interface Reporter {
  readonly name: string
  readonly stack: Place
  readonly clock: { now(): number }
}

/** A program exited, or refused a new configuration. */
export interface LastFailure {
  readonly time: number
  readonly cause: FailureCause | undefined
  /** The error, for display. */
  readonly text: string
}

const namesMax = 100
const byMachine = new WeakMap<object, Map<string, LastFailure>>()

/** For the observer; the simulation never reads it. It outlives the process. */
export function recordLastFailure({ name, stack, clock }: Reporter, cause: FailureCause | undefined, text = ''): void {
  const machine = stack.parent ?? stack
  const failures = byMachine.get(machine) ?? new Map<string, LastFailure>()
  failures.delete(name)
  byMachine.set(machine, failures.set(name, { time: clock.now(), cause, text }))
  if (failures.size > namesMax) failures.delete(failures.keys().next().value!)
}

/** The program has recovered without a restart. */
export function clearLastFailure({ name, stack }: Reporter): void {
  byMachine.get(stack.parent ?? stack)?.delete(name)
}

export const lastFailureOf = (machineStack: object, name: string): LastFailure | undefined =>
  byMachine.get(machineStack)?.get(name)
