import type { ShellPlace } from '../../../../preload/contract/shell-place.ts'
import type { Interpreter } from '../execution/interpreter.ts'

/** The shell keeps these by itself. */
const ownVariables = new Set(['PWD', 'OLDPWD', 'SHLVL', '_'])

/** Tells where a shell is, for its prompt's mark. It takes no time. */
export function placeOf({ context, state }: Interpreter): ShellPlace | undefined {
  const { terminal, cwd, env } = context
  if (!terminal?.takesMarks) return undefined
  const exported = state.environment()
  const changed = [...exported].filter(
    ([name, value]) => !ownVariables.has(name) && (env.get(name) !== value || Object.hasOwn(terminal.inherited, name)),
  )
  return { directory: cwd, variables: Object.fromEntries(changed), kubeconfig: terminal.kubeconfigOf?.(exported, cwd) }
}
