import { onScopeDispose, reactive, shallowRef, watch, type Ref } from 'vue'
import { coalesce } from '../../../shared/api/shared.ts'
import { bridge } from '../../../shared/bridge/bridge.ts'
import { LogBuffer, type LineSearch, type LogLine } from './log-buffer.ts'
import type { LogSource } from './log-sources.ts'

interface LoadedLogs extends Pick<LogBuffer, 'hasOlderLines' | 'hasTruncatedLines'> {
  readonly lines: readonly LogLine[]
  /** The keys of the sources whose stored lines have arrived, each with the time of its first line. */
  readonly read: ReadonlyMap<string, string | undefined>
}

export interface Logs {
  readonly loaded: Ref<LoadedLogs>
  readonly errors: ReadonlyMap<string, string>
}

const tailLines = 1_000
const retryMs = 3_000
const nothing: LoadedLogs = { lines: [], read: new Map(), hasOlderLines: false, hasTruncatedLines: false }

/**
 * Streams and merges the sources. Lines are kept after their source ends, until `selection` changes.
 * It starts with each log's last lines, or with all of them for a search, which keeps only the matches.
 */
export function useLogs(sources: () => readonly LogSource[], selection: () => string, search?: LineSearch): Logs {
  let buffer = new LogBuffer(search)
  const loaded = shallowRef(nothing)
  const errors = reactive(new Map<string, string>())
  const read = new Map<string, string | undefined>()
  const streams = new Map<string, () => void>()
  const show = coalesce(150, () => {
    const lines = buffer.lines()
    const { hasOlderLines, hasTruncatedLines } = buffer
    loaded.value = { lines, read: new Map(read), hasOlderLines, hasTruncatedLines }
  })

  /** The stored lines have a request of their own, because one that follows does not say where they end. */
  function queryOf({ key, pod, container }: LogSource): string {
    if (!read.has(key)) return search ? '' : `&tailLines=${tailLines}`
    const newest = buffer.span(pod, container)?.newest
    return `&follow=true${newest ? `&sinceTime=${newest.slice(0, 19)}Z` : ''}`
  }

  function open(source: LogSource): void {
    const { key, pod, container, path } = source
    const writer = buffer.writer(pod, container)
    let retry: ReturnType<typeof setTimeout> | undefined
    const stop = bridge().listen(
      'api.stream',
      { path: path + queryOf(source) },
      (chunk) => {
        errors.delete(key)
        writer.write(chunk)
        show.schedule()
      },
      (error) => {
        const count = writer.end()
        const isFirst = !error && !read.has(key)
        if (isFirst) read.set(key, buffer.span(pod, container)?.oldest)
        if (isFirst && !search && count >= tailLines) buffer.hasOlderLines = true
        show.schedule()
        if (error) errors.set(key, `${pod}/${container}: ${error.status?.message ?? error.message}`)
        else errors.delete(key)
        if (error?.status?.code === 404) return
        const resume = (): void => {
          // A container that has ended since it was opened may have written more.
          const isLive = isFirst ? source.live : sources().some((each) => each.key === key && each.live)
          if (error || isLive) open(source)
        }
        retry = setTimeout(resume, isFirst ? 0 : retryMs)
      },
    )
    streams.set(key, () => {
      stop()
      clearTimeout(retry)
      streams.delete(key)
      errors.delete(key)
      read.delete(key)
    })
  }

  watch(
    [sources, selection],
    ([wanted, next], [, before]) => {
      for (const [key, close] of streams) if (next !== before || !wanted.some((each) => each.key === key)) close()
      if (next !== before) {
        buffer = new LogBuffer(search)
        loaded.value = nothing
      }
      for (const source of wanted) if (!streams.has(source.key)) open(source)
    },
    { immediate: true },
  )
  onScopeDispose(() => {
    for (const close of streams.values()) close()
    show.cancel()
  })
  return { loaded, errors }
}
