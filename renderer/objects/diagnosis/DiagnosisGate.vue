<script setup lang="ts">
import { EyeOff } from '@lucide/vue'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'

/** Says that a lesson hides the diagnosis, in place of the slot. The slot `hidden` can say it more briefly. */
const visibility = useDiagnosisVisibility()

function reveal(event: Event): void {
  // The button is about to be removed, so move the focus to its container.
  ;(event.target as HTMLElement).closest<HTMLElement>('[tabindex]')?.focus()
  visibility.reveal()
}
</script>

<template>
  <slot v-if="visibility.visible" />
  <slot v-else-if="$slots['hidden']" name="hidden" />
  <p v-else class="notice second">
    <EyeOff :size="14" aria-hidden="true" />
    <template v-if="visibility.awaitsPrediction">Diagnosis is hidden until you have made your prediction.</template>
    <template v-else>
      Diagnosis is hidden for this task.
      <button class="button" @click="reveal">Show diagnosis</button>
    </template>
  </p>
</template>

<style scoped>
.notice {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-2);
}
</style>
