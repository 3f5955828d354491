import type { Downloader, DownloadResult } from '../kernel/downloads.ts'
import type { DownloadReply, FromThread } from './thread.ts'

interface Waiting {
  readonly resolve: (result: DownloadResult) => void
  readonly onPrompt: () => void
  readonly url: string
}

function offline(url: string, message = 'the lab is stopping'): DownloadResult {
  return { ok: false, reason: 'offline', origin: URL.canParse(url) ? new URL(url).origin : url, message }
}

/** Passes downloads to the lab's gate, which runs in the main thread. */
export function threadDownloads(post: (message: FromThread) => void): {
  readonly download: Downloader
  readonly receive: (reply: DownloadReply) => void
  /** Refuses pending and later downloads: in a sealed branch, or because they could block a stopping lab's kernel. */
  readonly close: (reason?: string) => void
} {
  const waiting = new Map<number, Waiting>()
  let nextId = 1
  let isClosed = false
  let closedReason: string | undefined
  return {
    download(request, onPrompt) {
      if (isClosed) return { result: Promise.resolve(offline(request.url, closedReason)), cancel: () => {} }
      const id = nextId++
      post({ type: 'download', id, request })
      return {
        result: new Promise((resolve) => waiting.set(id, { resolve, onPrompt, url: request.url })),
        cancel: () => post({ type: 'download-cancel', id }),
      }
    },
    close(reason) {
      closedReason = reason
      isClosed = true
      for (const [id, { resolve, url }] of waiting) {
        post({ type: 'download-cancel', id })
        resolve(offline(url, reason))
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
