import { computed, shallowRef } from 'vue'

const instant = shallowRef<number>()
const listeners = new Set<() => void>()

/** The past instant that the window shows; undefined while it shows the present. */
export const viewedAt = computed(() => instant.value)
export const isPast = computed(() => instant.value !== undefined)

export function viewAt(time: number | undefined): void {
  if (time === instant.value) return
  instant.value = time
  for (const listener of [...listeners]) listener()
}

/** Subscribes to changes of the viewed instant. Unlike a Vue watcher, the listener outlives the calling component. */
export function onViewChange(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}
