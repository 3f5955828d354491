<script setup lang="ts">
import { ref } from 'vue'
import BreakableText from '../../shared/design/BreakableText.vue'
import type { DiffLine } from './diff-lines.ts'

defineProps<{ lines: readonly DiffLine[] }>()
const pageSize = 1_000
const limit = ref(pageSize)
</script>

<template>
  <div v-for="(line, number) in lines.slice(0, limit)" :key="number" class="line fact" :class="line.type">
    <BreakableText :text="line.text" />
  </div>
  <button v-if="lines.length > limit" class="button" @click="limit += pageSize">
    {{ lines.length - limit }} more lines
  </button>
</template>

<style scoped>
.line {
  padding: 0 var(--space-4);
  color: var(--text-second);
  font-size: var(--size-text);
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
