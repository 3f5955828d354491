<script setup lang="ts">
import { X } from '@lucide/vue'
import CauseText from '../../shared/design/CauseText.vue'
import type { Suggestion } from './suggestions.ts'

/** What to watch for, at the top of the panel while another part covers the suggestions. */
defineProps<{ suggestion: Suggestion }>()
defineEmits<{ close: [] }>()
</script>

<template>
  <div class="watch-note" role="note" aria-label="What to watch">
    <p class="second">
      <strong>{{ suggestion.title }}.</strong> <CauseText :text="suggestion.watch" />
    </p>
    <button class="icon-button" aria-label="Hide what to watch" title="Hide" @click="$emit('close')">
      <X :size="14" />
    </button>
  </div>
</template>

<style scoped>
.watch-note {
  display: flex;
  flex: none;
  align-items: flex-start;
  padding: 6px 6px 6px var(--space-4);
  border-bottom: 1px solid var(--hairline);
}
p {
  flex: 1;
  min-width: 0;
}
strong {
  color: var(--text);
}
.icon-button {
  flex: none;
  width: 24px;
  height: 24px;
}
</style>
