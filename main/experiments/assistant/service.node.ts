import type { Cluster } from '../../cluster/cluster.ts'
import { onFinishedCommand } from '../../node-commands/host/finished-commands.ts'
import { assistantLimits, type AssistantBridge } from './bridge.ts'
import type { TypedLine } from './commands.node.ts'
import type { Advance } from './trial.node.ts'

/**
 * Serves `AssistantBridge`. It keeps the last lines from the start, because a user connects an assistant after the
 * surprise. The rest of this folder loads on first use. Only a sealed branch has an `advance`.
 */
export function assistantService(
  cluster: Cluster,
  advance: () => Advance | undefined,
): (argument: Parameters<AssistantBridge['call']>[1]) => Promise<unknown> {
  const { kernel } = cluster
  const lines: TypedLine[] = []
  if (kernel.trace.keepsHistory)
    onFinishedCommand(kernel, (line) => {
      if (lines.push({ ...line, endedAt: kernel.now() }) > assistantLimits.commands) lines.shift()
    })
  return async ({ name, request }) =>
    (await import('./reads.node.ts')).clusterReads(cluster, lines, advance())[name](request as never)
}
