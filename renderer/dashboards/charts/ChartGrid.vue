<script setup lang="ts">
import { computed } from 'vue'
import type { MetricSample } from '../../../preload/contract/dashboards.ts'
import VitalRow from '../../shared/design/VitalRow.vue'
import { countText } from '../../../main/text/number.ts'
import type { Chart } from './series.ts'
import TimeChart from './TimeChart.vue'
import { useMetrics } from './use-samples.ts'

/** A dashboard's Metrics tab. `totals` maps labels to metric keys, whose newest values stand above the charts. */
const props = defineProps<{
  /** A source of metrics to subscribe to, unless the view has its own `samples`. */
  source?: string | undefined
  samples?: readonly MetricSample[]
  charts: readonly Chart[]
  totals?: Readonly<Record<string, string>>
}>()
const subscribed = useMetrics(() => props.source)
const shown = computed(() => props.samples ?? subscribed.value)
const newest = (key: string): string => {
  const value = shown.value.at(-1)?.values[key]
  return value === undefined ? '–' : countText(value)
}
</script>

<template>
  <VitalRow v-if="totals" :vitals="Object.entries(totals).map(([label, key]) => ({ label, value: newest(key) }))" />
  <section class="charts" aria-label="Charts">
    <TimeChart v-for="chart in charts" :key="chart.title" :chart="chart" :samples="shown" />
  </section>
</template>

<style scoped>
.charts {
  display: grid;
  flex: none;
  grid-template-columns: repeat(auto-fit, minmax(260px, 1fr));
  gap: var(--space-4) var(--space-5);
  padding: var(--space-3);
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
}
.charts :deep(figure) {
  height: clamp(120px, 36cqh, 300px);
}
</style>
