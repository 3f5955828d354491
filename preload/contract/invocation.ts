/** What a command ran. `kubectl set image …` has the subcommands `set` and `image`. */
export interface Invocation {
  readonly program: string
  readonly subcommands: readonly string[]
}

/** How a command, a fault or the cluster's own story is named. */
export interface CommandName {
  /** Only to be shown: `kubectl apply`, or a description such as "Power off worker-1". */
  readonly title: string
  /** Absent if no program is known: for a fault, the cluster's own story, or an action in the window. */
  readonly invocation?: Invocation | undefined
}

/** Tells whether a command ran this program, and with one of these first subcommands if any are given. */
export function isRunOf(
  command: Pick<CommandName, 'invocation'> | undefined,
  program: string,
  ...subcommands: readonly string[]
): boolean {
  const invocation = command?.invocation
  if (invocation?.program !== program) return false
  return subcommands.length === 0 || subcommands.includes(invocation.subcommands[0] ?? '')
}
