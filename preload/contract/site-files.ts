/**
 * Loads the site's own files, in the page and in every worker. A load never fails: it waits, and says why. Callers
 * would take an error for the fault of a program, a request or a check.
 */
import { isMissingFile, type FileWait } from './site.ts'

const retryMs = 2_000
/** A lost connection may also just go silent. */
const silenceMs = 15_000
const restartAfterSilenceMs = 60_000
const worstFirst: readonly FileWait[] = ['missing', 'unreachable', 'loading']

/** What this page or worker waits for, together with the workers that it has started. */
class FileWaits {
  onChange: (wait: FileWait | undefined) => void = () => {}
  readonly #byOwner = new Map<object, FileWait>()

  get worst(): FileWait | undefined {
    const all = new Set(this.#byOwner.values())
    return worstFirst.find((wait) => all.has(wait))
  }

  set(owner: object, wait: FileWait | undefined): void {
    const before = this.worst
    if (wait) this.#byOwner.set(owner, wait)
    else this.#byOwner.delete(owner)
    if (this.worst !== before) this.onChange(this.worst)
  }
}

export const fileWaits: FileWaits = new FileWaits()

// In a worker, the global may lead back here.
const nativeFetch = fetch

export const retryDelay = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, retryMs))

async function tryFetch(
  url: string,
  skipsCache: boolean,
  report: (wait: FileWait) => void,
): Promise<Response | FileWait> {
  const request = new AbortController()
  let timers: ReturnType<typeof setTimeout>[] = []
  function expectBytes(): void {
    for (const timer of timers) clearTimeout(timer)
    timers = [
      setTimeout(() => report('unreachable'), silenceMs),
      setTimeout(() => request.abort(), restartAfterSilenceMs),
    ]
  }
  try {
    expectBytes()
    const options = { signal: request.signal, cache: skipsCache ? 'reload' : 'default' } as const
    const { ok, status, headers, body } = await nativeFetch(url, options)
    if (status >= 500 || status === 408 || status === 429) return 'unreachable'
    if (!ok || !body) return 'missing'
    const reader = body.getReader()
    const parts: Uint8Array<ArrayBuffer>[] = []
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      expectBytes()
      parts.push(part.value as Uint8Array<ArrayBuffer>)
    }
    const content = new Blob(parts)
    // Some hosts answer every unknown path with a page. Only the content tells, since unknown extensions get any type.
    const isPage = /^\s*<(!doctype html|html)/i.test(await content.slice(0, 256).text())
    return isPage ? 'missing' : new Response(content, { headers })
  } catch {
    return 'unreachable'
  } finally {
    for (const timer of timers) clearTimeout(timer)
  }
}

/** Resolves once the whole file has arrived. Even a missing one may return, as at the end of an upload. */
export async function fetchSiteFile(
  url: string | URL,
  { skipsCache = false }: { skipsCache?: boolean } = {},
): Promise<Response> {
  const report = (wait: FileWait | undefined): void => fileWaits.set(report, wait)
  report('loading')
  let result = await tryFetch(String(url), skipsCache, report)
  while (typeof result === 'string') {
    report(result)
    await retryDelay()
    // The cache may hold the wrong answer.
    result = await tryFetch(String(url), true, report)
  }
  report(undefined)
  return result
}

const arrivals = new Map<string, Promise<void>>()

function arrivalOf(url: string): Promise<void> {
  const arrival = arrivals.get(url) ?? fetchSiteFile(url).then(() => {})
  arrivals.set(url, arrival)
  return arrival
}

/**
 * The build sends every `import()` here, with the files that it needs. They go into the browser's cache first, because
 * a browser may remember a failed import until the page reloads.
 */
export async function importSitePart<T>(load: () => Promise<T>, paths: readonly string[], base: string): Promise<T> {
  arrivals.set(base, Promise.resolve())
  await Promise.all(paths.map((path) => arrivalOf(new URL(path, base).href)))
  for (;;) {
    try {
      const part = await load()
      fileWaits.set(load, undefined)
      return part
    } catch (error) {
      fileWaits.set(load, isMissingFile(error) ? 'missing' : undefined)
      if (!isMissingFile(error)) throw error
      await retryDelay()
    }
  }
}
