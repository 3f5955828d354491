import { shallowRef } from 'vue'
import type { PictureLook } from '../../../preload/contract/picture.ts'

/** The most distinct hues come first. */
const order = [0, 1, 2, 3, 7, 6, 5, 4]
const workloadsMax = 10_000
const hues = shallowRef(new Map<string, number>())

export const givenColours = (): PictureLook['colours'] => [...hues.value]

export function restoreColours(colours: PictureLook['colours']): void {
  hues.value = new Map(colours)
}

/** A workload's colour, as a CSS value. Colours are given out in turn, because hashes of even a few names collide. */
export function workloadColour(namespace: string, workload: string): string {
  const key = `${namespace}/${workload}`
  const assigned = hues.value
  if (assigned.size >= workloadsMax) assigned.clear()
  if (!assigned.has(key)) assigned.set(key, order[assigned.size % order.length]!)
  return `var(--workload-${assigned.get(key)})`
}

/** A pod's name without the suffixes that controllers add. It needs no API object, so it works while the API is down. */
export function workloadOfPod(name: string): string {
  return name.replace(/(-[bcdf4-9]{6,10}|-\d+)?-[bcdfghj-np-tv-xz24-9]{5}$|-\d+$/, '')
}
