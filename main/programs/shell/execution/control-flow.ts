/** The CPU time of one simple shell command. It ensures that every loop advances virtual time. */
export const commandCostMs = 0.02

/** Thrown by `break` and `continue` to unwind the interpreter. `return` and `exit` use exceptions in the same way. */
export class LoopControl extends Error {
  readonly kind: 'break' | 'continue'
  levels: number
  constructor(kind: 'break' | 'continue', levels: number) {
    super(kind)
    this.kind = kind
    this.levels = levels
  }
}

export class FunctionReturn extends Error {
  readonly status: number
  constructor(status: number) {
    super('return')
    this.status = status
  }
}

/** Ctrl-C at an interactive shell abandons the rest of the command line. */
export class Interrupted extends Error {}

export class ShellExit extends Error {
  readonly status: number
  constructor(status: number) {
    super('exit')
    this.status = status
  }
}

/** After an expansion error, bash continues with the next line of the script. */
export class LineAbandoned extends Error {}
