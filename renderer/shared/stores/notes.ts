import { defineStore } from 'pinia'
import { computed } from 'vue'
import { useLatest } from '../bridge/stream.ts'
import { useLab } from './lab.ts'

/** The limits of the simulation that the current lab has met. A real cluster has none. */
export const useNotes = defineStore('notes', () => {
  const lab = useLab()
  const { value: list } = useLatest('observe.notes', () => (lab.can('simulation') ? null : undefined))
  return {
    entries: computed(() => list.value?.entries ?? []),
    dropped: computed(() => list.value?.dropped ?? 0),
  }
})
