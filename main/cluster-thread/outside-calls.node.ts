/** The thread's side of an API server's calls to real servers. Each needs a permit from the lab's gate. */
import type { OutboundTransport } from '../control-plane/apiserver/outbound/egress.ts'
import { loopbackAddressesOf, type CallPermit } from '../kernel/call-permit.ts'
import type { CallReply, FromThread } from './thread.ts'

export interface OutsideCalls {
  readonly perform: OutboundTransport
  readonly receive: (reply: CallReply) => void
  /** Refuses waiting and later calls: in a sealed branch, or because they could block a stopping lab's kernel. */
  readonly close: (problem?: string) => void
}

/** An open loopback needs no permit, because a test may block the main thread while its kubectl runs. */
export function outsideCalls(
  post: (message: FromThread) => void,
  send: OutboundTransport,
  isLoopbackOpen: boolean,
): OutsideCalls {
  const waiting = new Map<number, (permit: CallPermit) => void>()
  let nextId = 1
  let refusal: CallPermit | undefined
  const permitFor = async (url: string): Promise<CallPermit> => {
    if (refusal) return refusal
    const addresses = isLoopbackOpen && loopbackAddressesOf(url)
    if (addresses) return { addresses }
    const id = nextId++
    post({ type: 'call', id, url })
    return new Promise((resolve) => waiting.set(id, resolve))
  }
  return {
    async perform(call) {
      const permit = await permitFor(call.url)
      return 'problem' in permit ? permit : send({ ...call, addresses: permit.addresses })
    },
    receive({ id, permit }) {
      waiting.get(id)?.(permit)
      waiting.delete(id)
    },
    close(problem = 'the lab is stopping') {
      refusal ??= { problem }
      for (const resolve of waiting.values()) resolve(refusal)
      waiting.clear()
    },
  }
}
