import type { Downloader, DownloadResult } from '../kernel/downloads.ts'
import type { DownloadReply, FromThread } from './thread.ts'

interface Waiting {
  readonly resolve: (result: DownloadResult) => void
  readonly onPrompt: () => void
}

/** Passes downloads to the lab's gate, which runs in the main thread. */
export function threadDownloads(post: (message: FromThread) => void): {
  readonly download: Downloader
  readonly receive: (reply: DownloadReply) => void
  /** Cancels pending downloads, which may be blocking the kernel. */
  readonly close: () => void
} {
  const waiting = new Map<number, Waiting>()
  let nextId = 1
  return {
    download(request, onPrompt) {
      const id = nextId++
      post({ type: 'download', id, request })
      return {
        result: new Promise((resolve) => waiting.set(id, { resolve, onPrompt })),
        cancel: () => post({ type: 'download-cancel', id }),
      }
    },
    close: () => waiting.forEach((_, id) => post({ type: 'download-cancel', id })),
    receive(reply) {
      if (reply.type === 'download-prompt') return waiting.get(reply.id)?.onPrompt()
      waiting.get(reply.id)?.resolve(reply.result)
      waiting.delete(reply.id)
    },
  }
}
