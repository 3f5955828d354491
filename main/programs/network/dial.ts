import type { Connection, Endpoint, Protocol } from '../../kernel/network/connection.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/** Opens a connection in the process's name, so that a failure can be traced to its container. */
export function dialFrom(
  context: Pick<ProcessContext, 'stack' | 'facts' | 'fromExecSession'>,
  to: Endpoint,
  protocol: Protocol = 'tcp',
): Promise<Connection> {
  return context.stack.dial(to, protocol, undefined, undefined, undefined, context)
}
