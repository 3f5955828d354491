import { dialFrom } from '../../network/dial.ts'
import { DialError, type Connection, type Endpoint } from '../../../kernel/network/connection.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

/**
 * Sends one message over a new SCTP association and waits for the reply. `failure` names the call of the real client
 * that would fail.
 */
export async function askSctp(
  context: ProcessContext,
  to: Endpoint,
  question: string,
  waitMs: number,
): Promise<{ readonly response: string } | { readonly failure: 'dial' | 'read' | 'timeout'; readonly error: string }> {
  let connection: Connection | undefined
  const asking = (async () => {
    connection = await dialFrom(context, to, 'sctp')
    const open = connection
    return new Promise<{ response: string } | { failure: 'read'; error: string }>((resolve) => {
      open.onMessage(({ body }) => {
        if (body instanceof Uint8Array) resolve({ response: new TextDecoder().decode(body) })
      })
      open.onClose(() => resolve({ failure: 'read', error: 'EOF' }))
      const bytes = new TextEncoder().encode(question)
      open.send({ kind: 'traffic', label: 'sctp', bytes: bytes.length, body: bytes })
    })
  })()
  try {
    return await Promise.race([
      asking,
      context.sleep(waitMs).then(() => ({ failure: 'timeout' as const, error: 'i/o timeout' })),
    ])
  } catch (error) {
    if (!(error instanceof DialError)) throw error
    return error.code === 'timeout'
      ? { failure: 'timeout', error: 'connection timed out' }
      : { failure: 'dial', error: error.code === 'refused' ? 'connection refused' : 'no route to host' }
  } finally {
    connection?.close()
  }
}
