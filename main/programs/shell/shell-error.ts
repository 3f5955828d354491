import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import type { ShellFlavour, ShellState } from './state.ts'

export const manual = 'node-shell.md#what-is-not-simulated'

/** The error that refuses a feature of the real shell. The command fails with status 2. */
export function refusal(feature: string, instead = 'the command fails'): NotSimulatedError {
  return new NotSimulatedError(feature, instead, { manual, exitCode: 2 })
}

/** An expansion or assignment failed. dash and ash exit, and bash abandons the rest of the line. */
export class ShellError extends Error {
  readonly status: number
  readonly #bashStatus: number
  constructor(message: string, status = 2, bashStatus = 1) {
    super(message)
    this.status = status
    this.#bashStatus = bashStatus
  }

  statusOf({ flavour, runsArgument }: ShellState): number {
    const status = flavour === 'bash' ? this.#bashStatus : this.status
    // Only `bash -c` itself exits with 127 for an unset variable.
    return status === 127 && !runsArgument ? 1 : status
  }
}

/** An error that also ends a non-interactive bash. */
export class FatalError extends ShellError {}

/** A builtin's own error, which is printed after its name. */
export class BuiltinError extends ShellError {}

export class ArithmeticError extends ShellError {}

export class ReadOnlyError extends ShellError {
  constructor(name: string, flavour: ShellFlavour) {
    super(`${name}: ${flavour === 'bash' ? 'readonly variable' : 'is read only'}`)
  }
}

export class UnboundError extends FatalError {
  constructor(name: string, flavour: ShellFlavour) {
    super(`${name}: ${flavour === 'bash' ? 'unbound variable' : 'parameter not set'}`, 2, 127)
  }
}

/** Thrown when fork fails because the pod has reached its PID limit. */
export class ForkError extends FatalError {
  constructor(flavour: ShellFlavour) {
    super(
      {
        bash: 'fork: Resource temporarily unavailable',
        dash: 'Cannot fork',
        ash: "can't fork: Resource temporarily unavailable",
      }[flavour],
      2,
      254,
    )
  }
}
