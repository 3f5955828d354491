import { shallowRef, watch, type ShallowRef } from 'vue'

/** The keys that were added while the user was looking. `keys` gives undefined where arrivals are not shown. */
export function useArrivals(keys: () => readonly string[] | undefined): Readonly<ShallowRef<ReadonlySet<string>>> {
  const arrived = shallowRef<ReadonlySet<string>>(new Set())
  watch(keys, (now = [], before) => {
    const known = new Set(before ?? now)
    arrived.value = new Set(now.filter((key) => !known.has(key) || arrived.value.has(key)))
  })
  return arrived
}
