import type { LineAnatomy, LineQuery } from '../../preload/contract/anatomy.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { runtimeState } from '../node/runtime/state.ts'
import { waitingShell } from '../programs/shell/interactive/waiting-shells.ts'

/** Explains the line at a shell's prompt. It only reads, and loads the tools' declarations on first use. */
export async function explainLine(
  { kernel, machines, observer }: Cluster,
  query: LineQuery,
): Promise<LineAnatomy | null> {
  const [{ lineAnatomy }, { namesIn }] = await Promise.all([
    import('../explain/story/anatomy/line/line.ts'),
    import('../explain/story/anatomy/line/shell-names.ts'),
  ])
  const shell = waitingShell(kernel, query.shell)
  if (!shell) return null
  const machine = machines.get(shell.interpreter.context.stack.machine)
  const names = namesIn(shell.interpreter, machine && runtimeState(machine).files.root)
  return lineAnatomy(shell.earlier, query.text, names, observer.secrets.mask())
}
