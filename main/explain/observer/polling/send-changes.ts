import { Coalescer } from './coalesce.node.ts'
import { onlyChanges } from './only-changes.ts'

/** Sends the value now, and after a poke if it differs from the last one. */
export function sendChanges<T>(
  periodMs: number,
  read: () => T,
  emit: (value: T) => void,
): { poke: () => void; stop: () => void } {
  const emitChange = onlyChanges(emit)
  const send = (): void => void emitChange(read())
  send()
  const coalescer = new Coalescer(periodMs, send)
  return { poke: coalescer.poke, stop: () => coalescer.stop() }
}
