import type { Kernel } from '../../../kernel/kernel.ts'
import type { Interpreter } from '../execution/interpreter.ts'
import { definedNames, placeOf, type ShellPlace } from './shell-place.ts'

export interface WaitingShell {
  readonly interpreter: Interpreter
  /** The earlier lines of a command that is continued. */
  readonly earlier: string
  /** What it had defined at its first prompt, and so what every new shell has. */
  readonly firstNames: ReadonlySet<string>
}

const shells = new WeakMap<Kernel, Map<string, WaitingShell>>()

/** Lets the lab ask where a shell is, and what the words at its prompt mean. `id` is the `shell` of the prompt's mark. */
export function noteWaitingShell(id: string, interpreter: Interpreter, earlier: string): void {
  const { terminal, stack, scope } = interpreter.context
  if (!terminal?.takesMarks) return
  const known = shells.get(stack.network.kernel) ?? new Map<string, WaitingShell>()
  shells.set(stack.network.kernel, known)
  if (!known.has(id)) scope.onClose(() => known.delete(id))
  const firstNames = known.get(id)?.firstNames ?? new Set(definedNames(interpreter))
  known.set(id, { interpreter, earlier, firstNames })
}

export const waitingShell = (kernel: Kernel, id: string): WaitingShell | undefined => shells.get(kernel)?.get(id)

/** The place of each shell that has marked a prompt, by its id. */
export const shellPlaces = (kernel: Kernel): Record<string, ShellPlace> =>
  Object.fromEntries(
    [...(shells.get(kernel) ?? [])].map(([id, { interpreter, firstNames }]) => [id, placeOf(interpreter, firstNames)]),
  )
