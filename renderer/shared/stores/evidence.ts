import { defineStore } from 'pinia'
import { computed, ref } from 'vue'
import type { ObjectWrite } from '../../../preload/contract/evidence.ts'
import { isPast } from '../bridge/past.ts'
import { useLatest } from '../bridge/stream.ts'
import { useLab } from './lab.ts'

/** What the lab saw fail and change. Show it only while diagnoses are visible. */
export const useEvidence = defineStore('evidence', () => {
  const lab = useLab()
  const needsWrites = ref(false)
  const { value: latest } = useLatest('observe.evidence', () => (lab.can('simulation') ? null : undefined))
  const { value: writes } = useLatest('observe.writes', () =>
    lab.can('simulation') && needsWrites.value ? null : undefined,
  )
  return {
    current: computed(() => (isPast.value ? undefined : latest.value)),
    /** Sent only after the first call, because the list holds whole objects. */
    writes: (): readonly ObjectWrite[] => {
      if (!needsWrites.value) queueMicrotask(() => (needsWrites.value = true))
      return (isPast.value ? undefined : writes.value) ?? []
    },
  }
})
