<script setup lang="ts">
import type { TrafficCounts } from '../../../preload/contract/traffic.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { rateText } from '../../../main/text/number.ts'
import { loadText } from './load.ts'

/** Successful and failed requests per second. */
defineProps<{ counts: TrafficCounts }>()
</script>

<template>
  <span class="load" :title="loadText(counts)">
    <span v-if="counts.ok || !counts.failed">{{ rateText(counts.ok) }}/s</span>
    <b v-if="counts.failed"><StateMark mark="failed" :size="10" />{{ rateText(counts.failed) }}/s</b>
  </span>
</template>

<style scoped>
.load,
b {
  display: flex;
  flex: none;
  align-items: center;
  gap: 6px;
  color: var(--text-second);
}
b {
  gap: 3px;
  color: var(--danger);
}
</style>
