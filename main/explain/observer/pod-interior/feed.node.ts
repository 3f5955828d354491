import { BridgeError } from '../../../../preload/contract/bridge.ts'
import type { PodInterior, PodInteriorQuery } from '../../../../preload/contract/topics/pod-interior.ts'
import type { Machine } from '../../../kernel/machine.ts'
import type { ObjectCache } from '../../../api/kinds/object-cache.ts'
import { onlyChanges } from '../polling/only-changes.ts'
import { PodReader } from './pod-reader.ts'

const periodMs = 500

/** Usage and a source's edits send no signal, so the pod is read again whenever the simulation has moved. */
export function listenPod(
  machines: ReadonlyMap<string, Machine>,
  objects: ObjectCache,
  query: PodInteriorQuery,
  emit: (interior: PodInterior) => void,
  end: (error?: unknown) => void,
): () => void {
  const machine = machines.get(query.machine)
  if (!machine) throw new BridgeError({ code: 'not-found', message: 'there is no such machine' })
  const { kernel } = machine
  const reader = new PodReader(machine, machines, objects, query)
  let readAt = -1
  const emitChange = onlyChanges(emit)
  let isStopped = false
  const timer = setInterval(() => void send(), periodMs)
  function stop(): void {
    isStopped = true
    clearInterval(timer)
  }
  async function send(): Promise<void> {
    if (kernel.executed === readAt) return
    readAt = kernel.executed
    try {
      const interior = await reader.read()
      if (!isStopped) emitChange(interior)
    } catch (error) {
      if (!isStopped) end(error)
      stop()
    }
  }
  void send()
  return stop
}
