<script setup lang="ts">
import type { DiffLine } from './diff-lines.ts'

defineProps<{ lines: readonly DiffLine[] }>()
</script>

<template>
  <div v-for="(line, number) in lines" :key="number" class="line fact" :class="line.type" v-text="line.text" />
</template>

<style scoped>
.line {
  padding: 0 var(--space-4);
  color: var(--text-second);
  font-size: 12px;
  white-space: pre-wrap;
}
.added {
  background: var(--added-quiet);
  color: var(--added);
}
.removed {
  background: var(--danger-quiet);
  color: var(--danger);
}
</style>
