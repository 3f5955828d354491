import { defineStore } from 'pinia'
import { computed } from 'vue'
import { useLatest } from '../bridge/stream.ts'
import { useLab } from './lab.ts'

/** The open replay of a rehearsal's run. Empty on a real cluster. */
export const useReplay = defineStore('replay', () => {
  const lab = useLab()
  const { value: state } = useLatest('replay.state', () => (lab.state ? null : undefined))
  return {
    /** A replay is open or opening, or has failed to open. */
    exists: computed(() => Boolean(state.value?.replay ?? state.value?.opening ?? state.value?.failure)),
    replay: computed(() => state.value?.replay),
    opening: computed(() => state.value?.opening),
    failure: computed(() => state.value?.failure),
  }
})
