<script setup lang="ts">
import { unmarked, type Prose } from '../../../main/text/marked-text.ts'
import CauseText from '../../shared/design/CauseText.vue'

/** What other clients have done to a reviewed object. The region exists while it is empty, so that news is announced. */
defineProps<{ news: readonly Prose[] }>()
</script>

<template>
  <div class="change-news selectable" aria-live="polite">
    <p v-for="sentence in news" :key="unmarked(sentence)"><CauseText :text="sentence" /></p>
  </div>
</template>

<style scoped>
p {
  margin-block: 6px;
  color: var(--warning);
  font-size: var(--size-text);
}
/* The warning's colour has too little contrast on a name's background. */
p :deep(.fact) {
  color: var(--text);
}
</style>
