<script setup lang="ts">
import type { TrafficSummary } from '../../../preload/contract/traffic.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { countText } from '../../../main/text/number.ts'
import { durationText } from '../../../main/text/time.ts'
import { successText } from './format.ts'

defineProps<{ summary: TrafficSummary }>()
</script>

<template>
  <p class="totals second">
    <span class="success">
      <StateMark :mark="summary.failed ? 'failed' : summary.ok ? 'running' : 'pending'" :size="11" />
      <b class="fact">{{ successText(summary) }}</b> success
    </span>
    <span
      ><b class="fact" :class="{ lost: summary.failed }">{{ countText(summary.failed) }}</b> failed of
      <b class="fact">{{ countText(summary.ok + summary.failed) }}</b></span
    >
    <span v-if="summary.latency"
      >p50 <b class="fact">{{ durationText(summary.latency.p50) }}</b></span
    >
    <span v-if="summary.latency"
      >p99 <b class="fact">{{ durationText(summary.latency.p99) }}</b></span
    >
  </p>
</template>

<style scoped>
.totals {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-3);
  white-space: nowrap;
}
.success {
  display: inline-flex;
  align-items: center;
  gap: 5px;
}
b {
  color: var(--text);
  font-weight: 600;
}
.lost {
  color: var(--danger);
}
</style>
