import type { SeenCall } from '../../../../preload/contract/evidence.ts'
import { Coalescer } from '../polling/coalesce.node.ts'
import type { Evidence } from '../evidence/evidence.ts'

const periodMs = 1_000

/** Sends the seen calls when they differ. Rates fall and routes expire with no event, so it looks while there are any. */
export function followSeenCalls(evidence: Evidence, emit: (calls: readonly SeenCall[]) => void): () => void {
  let sent: string | undefined
  const coalescer = new Coalescer(periodMs, send)
  function send(): void {
    const calls = evidence.seenCalls()
    const text = calls
      .map(
        (call) =>
          `${call.id} ${call.perSecond} ${call.count} ${call.failed} ${call.lastAt} ${call.workedAt} ${call.isOpen} ${call.failure?.until}`,
      )
      .join()
    if (text !== sent) emit(calls)
    sent = text
    if (calls.length > 0) coalescer.poke()
  }
  evidence.routeListeners.add(coalescer.poke)
  send()
  return () => {
    coalescer.stop()
    evidence.routeListeners.delete(coalescer.poke)
  }
}
