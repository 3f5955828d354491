import { becomeThread, type ParentPort, type ThreadPacket } from './node/worker_threads.ts'
import { scope } from './scope.ts'

/** By the names that the lab starts them with. */
const entries: Readonly<Record<string, () => Promise<unknown>>> = {
  worker: () => import('../cluster-thread/worker.node.ts'),
  'file-reader': () => import('../lab/files/reader-entry.ts'),
}

/** Runs one of the lab's threads. Returns the handler of the lab's messages. */
export function start(): (packet: Exclude<ThreadPacket, { type: 'failed' }>) => void {
  const load = entries[scope.name]
  if (!load) throw new Error('This needs the desktop app.')
  let port: ParentPort
  let loaded: Promise<unknown>
  return ({ type, value, changes }) => {
    if (type === 'start') port = becomeThread(value)
    port.log.applyUnlogged(changes)
    if (type !== 'start') return void loaded.then(() => port.emit('message', value))
    loaded = load().catch(({ message }: Error) => scope.postMessage({ type: 'failed', message } satisfies ThreadPacket))
  }
}
