import { computed, shallowRef, type ComputedRef } from 'vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { ApiError } from './client.ts'
import { usePaths } from './collection.ts'

export interface ListFailure {
  readonly plural: string
  readonly error: Error
}

/** False if the user merely may not list it. */
export const isFailedRead = ({ error }: ListFailure): boolean => !(error instanceof ApiError && error.code === 403)

export function describeFailures(failures: readonly ListFailure[]): string {
  const other = failures.find(isFailedRead)
  return other?.error.message ?? `this user may not list ${failures.map(({ plural }) => plural).join(', ')}.`
}

export interface WatchedLists {
  /** Reactive. Undefined while the list loads, or if it cannot be read. */
  readonly read: (path: string, plural: string) => readonly ApiObject[] | undefined
  /** The plural of each path that has been read. */
  readonly requested: ReadonlyMap<string, string>
  /** Whether any of `paths` is loading; by default, any that has been read. */
  readonly isLoading: (paths?: readonly string[]) => boolean
  /** One for each plural. */
  readonly failures: ComputedRef<readonly ListFailure[]>
}

/** Watches each list from its first read, and those of `preload` at once, until the calling scope is disposed. */
export function useWatchedLists(preload: readonly (readonly [path: string, plural: string])[] = []): WatchedLists {
  const requested = new Map(preload)
  const paths = shallowRef([...requested.keys()])
  const collections = usePaths(() => paths.value)
  return {
    requested,
    read(path, plural) {
      if (!requested.has(path)) {
        requested.set(path, plural)
        // Deferred, because this runs inside computed values.
        queueMicrotask(() => paths.value.length < requested.size && (paths.value = [...requested.keys()]))
      }
      const found = collections.value.get(path)
      return found && (found.state.value === 'live' || found.items.value.length > 0) ? found.items.value : undefined
    },
    isLoading(among = [...requested.keys()]) {
      const watched = collections.value
      // A list that was just read has no collection until the next microtask.
      return among.some((path) => requested.has(path) && (watched.get(path)?.state.value ?? 'loading') === 'loading')
    },
    failures: computed(() => {
      const errors = new Map<string, Error>()
      for (const [path, { error }] of collections.value) if (error.value) errors.set(requested.get(path)!, error.value)
      return [...errors].map(([plural, error]) => ({ plural, error }))
    }),
  }
}
