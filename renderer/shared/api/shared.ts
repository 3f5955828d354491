import { onScopeDispose, shallowRef, watch, type ShallowRef } from 'vue'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { bridge } from '../bridge/bridge.ts'

/** A subscription, such as a watch, that several components share. */
export interface Live {
  stop(): void
}

const lingerMs = 4_000

/**
 * Keeps one reference-counted subscription per key. It lingers after the last release, so that switching between views
 * does not relist.
 */
export class SharedLive<T extends Live> {
  readonly #create: (key: string) => T
  readonly #entries = new Map<
    string,
    { readonly value: T; readonly bridge: Bridge; users: number; timer?: ReturnType<typeof setTimeout> }
  >()

  constructor(make: (key: string) => T) {
    this.#create = make
  }

  /** Acquires the subscription for `key` until `release` is called. */
  acquire(key: string): { readonly value: T; readonly release: () => void } {
    let entry = this.#entries.get(key)
    if (entry?.bridge !== bridge())
      this.#entries.set(key, (entry = { value: this.#create(key), bridge: bridge(), users: 0 }))
    const acquired = entry
    acquired.users++
    clearTimeout(acquired.timer)
    let released = false
    return {
      value: acquired.value,
      release: () => {
        if (released) return
        released = true
        if (--acquired.users > 0) return
        acquired.timer = setTimeout(() => {
          acquired.value.stop()
          if (this.#entries.get(key) === acquired) this.#entries.delete(key)
        }, lingerMs)
      },
    }
  }

  /** Subscribes to a reactive key, which may be undefined, until the calling scope is disposed. */
  use(key: () => string | undefined): Readonly<ShallowRef<T | undefined>> {
    const value = shallowRef<T>()
    let release: (() => void) | undefined
    watch(
      key,
      (next) => {
        const before = release
        const acquired = next === undefined ? undefined : this.acquire(next)
        value.value = acquired?.value
        release = acquired?.release
        before?.()
      },
      { immediate: true, flush: 'sync' },
    )
    onScopeDispose(() => release?.())
    return value
  }
}

/** Throttles `run` to at most once per `periodMs`. On a hidden page, it is deferred until the page is visible. */
export function coalesce(periodMs: number | (() => number), run: () => void): { schedule(): void; cancel(): void } {
  let timer: ReturnType<typeof setTimeout> | undefined
  let last = -Infinity
  const fire = (): void => {
    if (document.hidden) return document.addEventListener('visibilitychange', fire, { once: true })
    timer = undefined
    last = performance.now()
    run()
  }
  return {
    schedule() {
      if (timer !== undefined) return
      const wait = Math.max(0, last + (typeof periodMs === 'number' ? periodMs : periodMs()) - performance.now())
      timer = setTimeout(fire, wait)
    },
    cancel() {
      document.removeEventListener('visibilitychange', fire)
      clearTimeout(timer)
      timer = undefined
    },
  }
}
