import { onScopeDispose, reactive, shallowRef, watch, type Ref } from 'vue'
import { coalesce } from '../../../shared/api/shared.ts'
import { bridge } from '../../../shared/bridge/bridge.ts'
import { LogBuffer, type LogLine } from './log-buffer.ts'
import type { LogSource } from './log-sources.ts'

const retryMs = 3_000

/** Streams and merges the sources. Lines are kept after their source ends, until `selection` changes. */
export function useLogs(
  sources: () => readonly LogSource[],
  selection: () => string,
): { readonly lines: Ref<readonly LogLine[]>; readonly errors: ReadonlyMap<string, string> } {
  let buffer = new LogBuffer()
  const lines = shallowRef<readonly LogLine[]>([])
  const errors = reactive(new Map<string, string>())
  const streams = new Map<string, () => void>()
  const show = coalesce(150, () => (lines.value = buffer.lines()))

  function open(source: LogSource): void {
    const { key, pod, container, path } = source
    const writer = buffer.writer(pod, container)
    let retry: ReturnType<typeof setTimeout> | undefined
    const stop = bridge().listen(
      'api.stream',
      { path },
      (chunk) => {
        errors.delete(key)
        writer.write(chunk)
        show.schedule()
      },
      (error) => {
        writer.end()
        show.schedule()
        if (error) errors.set(key, `${pod}/${container}: ${error.status?.message ?? error.message}`)
        else errors.delete(key)
        if (error?.status?.code === 404) return
        retry = setTimeout(() => {
          if (error || sources().some((each) => each.key === key && each.live)) open(source)
        }, retryMs)
      },
    )
    streams.set(key, () => {
      stop()
      clearTimeout(retry)
      streams.delete(key)
      errors.delete(key)
    })
  }

  watch(
    [sources, selection],
    ([wanted, next], [, before]) => {
      for (const [key, close] of streams) if (next !== before || !wanted.some((each) => each.key === key)) close()
      if (next !== before) {
        buffer = new LogBuffer()
        lines.value = []
      }
      for (const source of wanted) if (!streams.has(source.key)) open(source)
    },
    { immediate: true },
  )
  onScopeDispose(() => {
    for (const close of streams.values()) close()
    show.cancel()
  })
  return { lines, errors }
}
