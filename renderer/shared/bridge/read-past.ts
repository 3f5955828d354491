import { onViewChange, viewedAt, viewedBounds } from './past.ts'

/**
 * Calls `read` whenever the viewed instant changes, one call at a time, so that dragging does not queue up calls. On
 * returning to the present it first reads the newest record, because the API server may be down.
 */
export function readPast<T>(
  read: (at: number) => Promise<T>,
  sink: { value(value: T): void; error(error: Error): void; present?(): void },
): () => void {
  let reading = false
  let stopped = false
  const refresh = async (): Promise<void> => {
    if (reading) return
    reading = true
    let at: number | undefined
    let bounds: object | undefined
    do {
      at = viewedAt.value
      bounds = viewedBounds.value
      await read(at ?? Number.MAX_SAFE_INTEGER).then(
        (value) => stopped || sink.value(value),
        (error: Error) => stopped || sink.error(error),
      )
    } while (!stopped && (at !== viewedAt.value || bounds !== viewedBounds.value))
    reading = false
    if (!stopped && at === undefined) sink.present?.()
  }
  const unsubscribe = onViewChange(() => void refresh())
  if (viewedAt.value !== undefined) void refresh()
  return () => {
    stopped = true
    unsubscribe()
  }
}
