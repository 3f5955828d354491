import { computed, type ComputedRef } from 'vue'
import { viewedAt } from '../../../shared/bridge/past.ts'
import { useTime } from '../../../shared/stores/time.ts'

/** A value that is made again when its objects change, and each second only while `isTicking`. */
export function useTimed<T>(make: (now: number) => T, isTicking: (value: T) => boolean): ComputedRef<T> {
  const time = useTime()
  return computed(() => {
    const value = make(viewedAt.value ?? time.moment())
    if (!time.known || isTicking(value)) void time.second
    return value
  })
}
