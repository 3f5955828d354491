import type { Downloader, DownloadResult } from '../kernel/downloads.ts'
import type { DownloadReply, FromThread } from './thread.ts'

interface Waiting {
  readonly resolve: (result: DownloadResult) => void
  readonly onPrompt: () => void
  readonly url: string
}

function stopping(url: string): DownloadResult {
  return { ok: false, reason: 'offline', origin: URL.parse(url)?.origin ?? url, message: 'the lab is stopping' }
}

/** Passes downloads to the lab's gate, which runs in the main thread. */
export function threadDownloads(post: (message: FromThread) => void): {
  readonly download: Downloader
  readonly receive: (reply: DownloadReply) => void
  /** Refuses pending and later downloads, which could block the kernel while the lab stops. */
  readonly close: () => void
} {
  const waiting = new Map<number, Waiting>()
  let nextId = 1
  let isClosed = false
  return {
    download(request, onPrompt) {
      if (isClosed) return { result: Promise.resolve(stopping(request.url)), cancel: () => {} }
      const id = nextId++
      post({ type: 'download', id, request })
      return {
        result: new Promise((resolve) => waiting.set(id, { resolve, onPrompt, url: request.url })),
        cancel: () => post({ type: 'download-cancel', id }),
      }
    },
    close() {
      isClosed = true
      for (const [id, { resolve, url }] of waiting) {
        post({ type: 'download-cancel', id })
        resolve(stopping(url))
      }
      waiting.clear()
    },
    receive(reply) {
      if (reply.type === 'download-prompt') return waiting.get(reply.id)?.onPrompt()
      waiting.get(reply.id)?.resolve(reply.result)
      waiting.delete(reply.id)
    },
  }
}
