import { onScopeDispose } from 'vue'
import { defineStore } from 'pinia'

const useLifetime = defineStore('lab-lifetime', () => {
  const controller = new AbortController()
  onScopeDispose(() => controller.abort(new Error('The lab was switched.')))
  return { signal: () => controller.signal }
})

/** Aborts when the window switches labs, so that a series of writes does not continue in the next lab. */
export const useLabSignal = (): AbortSignal => useLifetime().signal()
