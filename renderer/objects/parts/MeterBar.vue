<script setup lang="ts">
import { computed } from 'vue'
import type { Bar } from './section.ts'

const props = defineProps<{ bar: Omit<Bar, 'label'> }>()
const share = computed(() =>
  props.bar.total > 0 ? Math.min(1, props.bar.used / props.bar.total) : Number(props.bar.used > 0),
)
</script>

<template>
  <div class="meter">
    <span class="track" :class="{ progress: bar.progress, full: share >= 0.9 }" aria-hidden="true">
      <span :style="{ width: `${share * 100}%` }" />
    </span>
    {{ bar.text }}
  </div>
</template>

<style scoped>
.meter {
  display: grid;
  grid-template-columns: 30% 1fr;
  align-items: baseline;
  gap: var(--space-2);
}
.track,
.track span {
  display: block;
  height: 7px;
  border-radius: 4px;
  background: var(--hairline);
}
.track span {
  background: var(--state-pending);
}
.full span {
  background: var(--warning);
}
.progress span {
  background: var(--state-running);
}
</style>
