import { defineStore } from 'pinia'
import { computed, ref } from 'vue'

/** `on-request` hides diagnoses behind a button. */
export type DiagnosisMode = 'shown' | 'on-request'

/** Lets lessons hide what would give their answers away: diagnoses, Problems and the graph's broken links. */
export const useDiagnosisVisibility = defineStore('diagnosis-visibility', () => {
  const mode = ref<DiagnosisMode>('shown')
  const revealed = ref(false)
  return {
    mode: computed(() => mode.value),
    /** Whether the user has asked for a diagnosis since the last `setMode`. */
    revealed: computed(() => revealed.value),
    visible: computed(() => mode.value === 'shown' || revealed.value),
    setMode(next: DiagnosisMode): void {
      mode.value = next
      revealed.value = false
    },
    reveal(): void {
      revealed.value = mode.value === 'on-request'
    },
  }
})
