import type { Interpreter } from '../execution/interpreter.ts'

/** What decides the meaning of a command in a shell. */
export interface ShellPlace {
  readonly directory: string
  /** What the shell has exported since it started. */
  readonly variables: Readonly<Record<string, string>>
  /** The variables, as `$name`, and the aliases and functions that it has defined since its first prompt. */
  readonly names: readonly string[]
}

/** The shell keeps these by itself. */
const ownVariables = new Set(['PWD', 'OLDPWD', 'SHLVL', '_'])

/** Finds the variables that the next prompt will have, which a running function's or command's own may hide. */
function globalVariables({ state }: Interpreter): Interpreter['state']['variables']['visible'] {
  const globals = new Map(state.variables.visible)
  for (const { hidden } of state.variables.scopes.toReversed())
    for (const [name, variable] of hidden)
      if (variable) globals.set(name, variable)
      else globals.delete(name)
  return globals
}

export const definedNames = (shell: Interpreter): string[] => [
  ...[...globalVariables(shell).keys()].map((name) => `$${name}`),
  ...shell.state.aliases.keys(),
  ...shell.state.functions.keys(),
]

/** Tells where a shell is, also while it runs a line. It only reads. */
export function placeOf(shell: Interpreter, firstNames: ReadonlySet<string>): ShellPlace {
  const { terminal, cwd, env } = shell.context
  const changed = [...globalVariables(shell)].flatMap(([name, { value, attributes }]) => {
    if (!attributes.includes('x') || typeof value !== 'string' || ownVariables.has(name)) return []
    return env.get(name) !== value || Object.hasOwn(terminal?.inherited ?? {}, name) ? [[name, value] as const] : []
  })
  const names = definedNames(shell).filter((name) => !firstNames.has(name))
  return { directory: cwd, variables: Object.fromEntries(changed), names }
}

/** Gives a login the variables that it took over from another shell, whatever its start-up files have set. */
export function restoreInherited({ context, state }: Interpreter): void {
  if (!context.isMain) return
  for (const [name, value] of Object.entries(context.terminal?.inherited ?? {})) {
    const variable = state.variables.visible.get(name)
    if (variable && variable.value !== value) state.variables.visible.set(name, { ...variable, value })
  }
}
