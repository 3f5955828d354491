import type { Kernel } from '../../../kernel/kernel.ts'
import type { Interpreter } from '../execution/interpreter.ts'

export interface WaitingShell {
  readonly interpreter: Interpreter
  /** The earlier lines of a command that is continued. */
  readonly earlier: string
}

const shells = new WeakMap<Kernel, Map<string, WaitingShell>>()

/** Lets the window ask what the words at this prompt mean. `id` is the `shell` of the prompt's mark. */
export function noteWaitingShell(id: string, interpreter: Interpreter, earlier: string): void {
  const { terminal, stack, scope } = interpreter.context
  if (!terminal?.takesMarks) return
  const known = shells.get(stack.network.kernel) ?? new Map<string, WaitingShell>()
  shells.set(stack.network.kernel, known)
  if (!known.has(id)) scope.onClose(() => known.delete(id))
  known.set(id, { interpreter, earlier })
}

export const waitingShell = (kernel: Kernel, id: string): WaitingShell | undefined => shells.get(kernel)?.get(id)
