<script setup lang="ts">
import type { Change } from './apply.ts'

defineProps<{ changes: readonly Change[] }>()
const openMax = 10
</script>

<template>
  <section class="changes selectable" aria-label="Dry run" tabindex="0">
    <p class="second">Server dry run. Nothing is stored until you apply.</p>
    <details v-for="(change, index) in changes" :key="index" :open="index < openMax">
      <summary class="clip" :title="change.title">
        <strong>{{ change.outcome }}</strong> <span class="fact">{{ change.title }}</span>
      </summary>
      <p v-if="change.message" class="message">{{ change.message }}</p>
      <div
        v-for="(line, number) in change.lines"
        :key="number"
        class="line fact"
        :class="line.type"
        v-text="line.text"
      />
    </details>
  </section>
</template>

<style scoped>
.changes {
  flex: 1;
  min-height: 0;
  font-size: var(--size-2);
  outline-offset: -2px;
  overflow: auto;
  overflow-wrap: anywhere;
}
p,
summary {
  padding: 6px var(--space-4);
}
summary {
  border-block: 1px solid var(--hairline);
  background: var(--depth-2);
  outline-offset: -2px;
}
.message {
  color: var(--warning);
}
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
