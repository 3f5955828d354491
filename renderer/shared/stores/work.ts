import { defineStore } from 'pinia'
import { computed, shallowRef, watch } from 'vue'
import type { RecordPick } from '../../../preload/contract/work.ts'
import { usePlayer } from './player.ts'
import { useSubject } from './subject.ts'

/** The item of a component's work that the user clicked. It holds until the subject, the step or the view changes. */
export const usePickedWork = defineStore('picked-work', () => {
  const player = usePlayer()
  const subject = useSubject()
  const position = computed(() => JSON.stringify([subject.component, subject.current, player.step?.key]))
  const picked = shallowRef<{ readonly record: RecordPick; readonly position: string }>()
  watch(position, (now) => now === picked.value?.position || (picked.value = undefined))
  return {
    record: computed(() => (picked.value?.position === position.value ? picked.value.record : undefined)),
    pick: (record: RecordPick): void => void (picked.value = { record, position: position.value }),
  }
})
