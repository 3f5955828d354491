/** Holds a SQL session's writes until they are committed, so that a call's story tells none that was rolled back. */
export class TransactionWrites {
  #open: string[] = []
  #savepoints: { readonly name: string | undefined; readonly length: number }[] = []
  readonly #committed = new Set<string>()

  get hasSavepoints(): boolean {
    return this.#savepoints.length > 0
  }

  add(command: string): void {
    if (!this.#open.includes(command)) this.#open.push(command)
  }

  commit(): void {
    for (const command of this.#open) this.#committed.add(command)
    this.rollBack()
  }

  rollBack(): void {
    this.#open = []
    this.#savepoints = []
  }

  save(name?: string): void {
    this.#savepoints.push({ name, length: this.#open.length })
  }

  release(name?: string): void {
    this.#savepoints.length = Math.max(0, this.#indexOf(name))
  }

  /** Forgets the writes after a savepoint, or all of them if there is none. */
  rollBackTo(name?: string): void {
    this.#savepoints.length = this.#indexOf(name) + 1
    this.#open.length = this.#savepoints.at(-1)?.length ?? 0
  }

  /** Returns the commands that were committed since the last call. */
  takeCommitted(): string[] {
    const commands = [...this.#committed]
    this.#committed.clear()
    return commands
  }

  #indexOf(name: string | undefined): number {
    return this.#savepoints.findLastIndex((each) => each.name === name)
  }
}
