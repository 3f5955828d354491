import { shallowReactive } from 'vue'
import type { BridgeError } from '../../../preload/contract/bridge.ts'
import type { WatchEvent } from '../../../preload/contract/watch-event.ts'
import { bridge } from '../bridge/bridge.ts'
import { isPast, onViewChange } from '../bridge/past.ts'
import { readPast } from '../bridge/read-past.ts'
import { ApiError, tableType } from './client.ts'
import { pastListReader } from './past-list-reader.ts'
import { readPages, type ListPage } from './read-pages.ts'

/** Receives a reflector's lists and watch events. `List` is the body of the list or Table. */
export interface ReflectorSink<List> {
  replace(list: List): void
  apply(events: readonly WatchEvent[]): void
  /** `live` while the watch runs; `stale` while it is reconnecting. */
  state(state: 'loading' | 'live' | 'stale', error?: Error): void
}

const retryFirstMs = 400
const retryLongestMs = 8_000

/** Progress messages of the lists that need several requests. */
export const listProgress = shallowReactive(new Map<object, string>())
const waiting = new Map<object, () => void>()

/** Skips the backoff, once the server is known to be back. */
export function retryListsNow(): void {
  for (const retry of [...waiting.values()]) retry()
}

/** Keeps a sink in sync with the list at the viewed instant, past or present. Returns a stop function. */
export function reflect<List extends ListPage>(
  path: string,
  query: string,
  accept: string | undefined,
  sink: ReflectorSink<List>,
): () => void {
  sink.state('loading')
  let stopLive = isPast.value ? undefined : reflectLive(path, query, accept, sink)
  const forget = onViewChange(() => {
    stopLive?.()
    stopLive = undefined
  })
  const readList = pastListReader<List>(`${path}?${query}`, accept === tableType, () => isPast.value)
  const stopPast = readPast(readList, {
    value: (list) => {
      sink.replace(list)
      sink.state('live')
    },
    error: (error) => sink.state('stale', error),
    present: () => (stopLive = reflectLive(path, query, accept, sink)),
  })
  return () => {
    forget()
    stopPast()
    stopLive?.()
  }
}

/**
 * Keeps a sink in sync with the server: lists, watches, relists after 410 Expired, and retries when the server is
 * unreachable. Returns a stop function.
 */
function reflectLive<List extends ListPage>(
  path: string,
  query: string,
  accept: string | undefined,
  sink: ReflectorSink<List>,
): () => void {
  let stopped = false
  let stopWatch: (() => void) | undefined
  let timer: ReturnType<typeof setTimeout> | undefined
  let retryMs = retryFirstMs
  let generation = 0
  let hasListed = false

  const plural = path.slice(path.lastIndexOf('/') + 1)
  const cancelRetry = (): void => {
    clearTimeout(timer)
    waiting.delete(sink)
  }
  const failed = (error: Error, code?: number): void => {
    sink.state('stale', error)
    if (code === 410) listProgress.set(sink, `The list of ${plural} expired (410). Listing again…`)
    else listProgress.delete(sink)
  }
  const later = (run: () => void): void => {
    const retry = (): void => {
      cancelRetry()
      run()
    }
    cancelRetry()
    waiting.set(sink, retry)
    timer = setTimeout(retry, retryMs)
    retryMs = Math.min(retryMs * 2, retryLongestMs)
  }

  const list = async (): Promise<void> => {
    const ownGeneration = ++generation
    try {
      const body = await readPages<List>(path, query, accept, (count) => {
        if (stopped || ownGeneration !== generation) return false
        listProgress.set(sink, `Loading ${plural}: ${count} so far…`)
        return true
      })
      if (stopped || ownGeneration !== generation) return
      listProgress.delete(sink)
      hasListed = true
      sink.replace(body)
      sink.state('live')
      watch(body.metadata?.resourceVersion ?? '')
    } catch (error) {
      if (stopped || ownGeneration !== generation) return
      const code = error instanceof ApiError ? error.code : 500
      failed(error as Error, code)
      // A restarting API server returns 403 until it has loaded its RBAC rules.
      if (code >= 500 || code === 429 || code === 410 || (code === 403 && hasListed)) later(() => void list())
    }
  }

  const watch = (from: string): void => {
    let version = from
    const separator = query ? `${query}&` : ''
    const watchPath = `${path}?${separator}watch=true&allowWatchBookmarks=true&resourceVersion=${version}`
    const onEvents = (events: readonly WatchEvent[]): void => {
      retryMs = retryFirstMs
      const changes: WatchEvent[] = []
      for (const event of events) {
        const next = versionOf(event.object)
        if (next) version = next
        if (event.type !== 'BOOKMARK' && event.type !== 'ERROR') changes.push(event)
      }
      if (changes.length > 0) sink.apply(changes)
    }
    const onEnd = (error?: BridgeError): void => {
      if (stopped) return
      if (!error) return later(() => watch(version))
      failed(error, error.status?.code)
      if (error.status?.code !== 429) return later(() => void list())
      // A new list would add to the load of a server that is throttling.
      later(() => {
        sink.state('live')
        watch(version)
      })
    }
    stopWatch = bridge().listen(
      'api.watch',
      accept ? { path: watchPath, accept } : { path: watchPath },
      onEvents,
      onEnd,
    )
  }

  const leave = bridge().onState((state) => {
    cancelRetry()
    generation++
    if (state === 'open') {
      stopWatch?.()
      retryMs = retryFirstMs
      void list()
    } else {
      sink.state('stale')
    }
  })

  return () => {
    stopped = true
    cancelRetry()
    listProgress.delete(sink)
    leave()
    stopWatch?.()
  }
}

function versionOf(object: unknown): string | undefined {
  const value = object as {
    metadata?: { resourceVersion?: string }
    rows?: readonly { object?: { metadata?: { resourceVersion?: string } } }[]
  }
  return value.metadata?.resourceVersion || value.rows?.[0]?.object?.metadata?.resourceVersion
}
