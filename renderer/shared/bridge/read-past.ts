import { computed, shallowReactive, toRaw } from 'vue'
import { onViewChange, viewedAt, viewedBounds } from './past.ts'

const reading = shallowReactive(new Set<() => void>())

/** True while some of the window's data is still that of an instant that it has left. */
export const isCatchingUp = computed(() => reading.size > 0)

/**
 * Calls `read` whenever the viewed instant changes, one call at a time, so that dragging does not queue up calls. On
 * returning to the present it first reads the newest record, because the API server may be down.
 */
export function readPast<T>(
  read: (at: number) => Promise<T>,
  sink: { value(value: T): void; error(error: Error): void; present?(): void },
): () => void {
  let stopped = false
  const refresh = async (): Promise<void> => {
    if (toRaw(reading).has(refresh)) return
    reading.add(refresh)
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
    reading.delete(refresh)
    if (!stopped && at === undefined) sink.present?.()
  }
  const unsubscribe = onViewChange(() => void refresh())
  if (viewedAt.value !== undefined) void refresh()
  return () => {
    stopped = true
    reading.delete(refresh)
    unsubscribe()
  }
}
