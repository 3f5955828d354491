<script setup lang="ts">
import { useSubject } from '../../shared/stores/subject.ts'
import MarkedText from '../picture/MarkedText.vue'

/** Why the drawn work failed. It waits for a learner's prediction, as the sentence does. */
defineProps<{ text: string }>()
const subject = useSubject()
</script>

<template>
  <p v-if="!subject.offered.isWithheld" class="cause selectable"><MarkedText :text="text" /></p>
</template>

<style scoped>
.cause {
  padding: 4px var(--space-2);
  border-left: 3px solid var(--danger);
  border-radius: var(--radius);
  background: var(--danger-quiet);
  line-height: 1.3;
  overflow-wrap: anywhere;
}
.cause :deep(code) {
  font-family: var(--face-facts);
  font-size: inherit;
}
</style>
