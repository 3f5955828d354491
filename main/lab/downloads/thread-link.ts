import type { Worker } from 'node:worker_threads'
import type { FromThread, ToThread } from '../../cluster-thread/thread.ts'
import type { DownloadGate } from './gate.ts'

/** Serves a cluster thread's downloads and permits for calls until it exits. */
export function serveDownloads(worker: Worker, gate: DownloadGate): void {
  const pending = new Map<number, () => void>()
  const exited = new AbortController()
  const send = (message: ToThread): void => worker.postMessage(message)
  gate.consent.forgetCommands()
  gate.consent.onGrant = (origin) => send({ type: 'download-granted', origin })
  worker.on('message', (message: FromThread) => {
    if (message.type === 'call')
      void gate
        .permitCall(message.url, exited.signal)
        .then((permit) => send({ type: 'call-permit', id: message.id, permit }))
    if (message.type === 'download-cancel') pending.get(message.id)?.()
    if (message.type !== 'download') return
    const { id, request } = message
    const download = gate.download(request, () => send({ type: 'download-prompt', id }))
    pending.set(id, () => download.cancel())
    void download.result.then((result) => {
      pending.delete(id)
      send({ type: 'download-result', id, result })
    })
  })
  worker.on('exit', () => {
    pending.forEach((cancel) => cancel())
    exited.abort()
  })
}
