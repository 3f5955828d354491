<script setup lang="ts">
import LessonText from './LessonText.vue'

defineProps<{ markdown: string }>()
</script>

<template>
  <div class="debrief"><LessonText :markdown="markdown" /></div>
</template>

<style scoped>
.debrief :deep(.text h2) {
  margin: var(--space-4) 0 6px;
  padding-top: var(--space-3);
  border-top: 1px solid var(--hairline);
}
.debrief :deep(.text h2:first-child) {
  margin-top: 0;
  padding-top: 0;
  border-top: 0;
}
.debrief :deep(li + li) {
  margin-top: var(--space-1);
}
.debrief :deep(a[href]::after) {
  content: '\a0↗' / ' (opens in your browser)';
}
</style>
