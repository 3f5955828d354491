import type { CommandRole, ExitCauses } from '../../../node/runtime/processes/exit-causes.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

/**
 * The shell's hooks for the two records that explain an exit: what its commands met, which decides on a placeholder, and
 * what the runtime refused them.
 */
export class ExitTrail {
  readonly #causes: ExitCauses | undefined
  readonly #refusals: ProcessContext['refusals']

  constructor({ causes, refusals }: ProcessContext) {
    this.#causes = causes
    this.#refusals = refusals
  }

  beginCommand(): void {
    this.#causes?.beginCommand()
    this.#refusals?.beginCommand()
  }

  /** Returns true if the command's result is to be reversed. */
  endCommand(status: number, role: CommandRole, isInLoop: boolean): boolean {
    const isReversed = this.#causes?.endCommand(status !== 0, role, isInLoop) ?? false
    this.#refusals?.endCommand(isReversed ? Number(status === 0) : status, role === 'test')
    return isReversed
  }

  readStatus(): void {
    this.#causes?.readStatus()
    this.#refusals?.readStatus()
  }

  readVariable(name: string): void {
    this.#causes?.read(name)
    this.#refusals?.readVariable(name)
  }

  wroteVariable(name: string): void {
    this.#causes?.wrote(name)
    this.#refusals?.wroteVariable(name)
  }

  syntaxError(language: string): void {
    this.#causes?.meet({ type: 'language', name: language })
    this.#refusals?.failsItself()
  }

  /** Runs the commands that the last decision chose. `shell` has their status afterwards. */
  branch(body: () => Promise<void>, shell: { readonly status: number }): Promise<void> {
    const refusals = this.#refusals
    if (!refusals?.decision) return this.#blamingChoice(body, shell)
    const outer = refusals.branch
    refusals.branch = refusals.decision
    return this.#blamingChoice(body, shell).finally(() => (refusals.branch = outer))
  }

  #blamingChoice(body: () => Promise<void>, shell: { readonly status: number }): Promise<void> {
    const causes = this.#causes
    const chosenBy = causes?.cause
    if (!chosenBy) return body()
    return body().then(
      () => {
        if (shell.status !== 0) causes.failedInBranch(chosenBy)
      },
      (error: unknown) => {
        causes.failedInBranch(chosenBy)
        throw error
      },
    )
  }

  /** Call it before the EXIT trap, and its result after, so that what the trap meets does not explain the exit. */
  beginExitTrap(status: number): () => void {
    const cause = this.#causes?.cause
    this.#refusals?.ends(status)
    return () => this.#causes?.resume(cause)
  }
}
