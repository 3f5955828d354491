<script setup lang="ts">
import { ChevronDown, ChevronUp } from '@lucide/vue'
import type { MetricSample } from '../../../preload/contract/dashboards.ts'
import { isPast } from '../../shared/bridge/past.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import type { FlowStep } from './flow.ts'
import FlowDiagram from './FlowDiagram.vue'
import type { Chart } from './series.ts'
import TimeChart from './TimeChart.vue'

/** The top of a dashboard: how the component works, and its charts. */
defineProps<{ steps: readonly FlowStep[]; loop?: string; charts: readonly Chart[]; samples: readonly MetricSample[] }>()
const settings = useSettings()
</script>

<template>
  <section class="overview" aria-label="Overview">
    <button
      class="toggle third"
      aria-label="Diagram and charts"
      title="Show or hide the diagram and charts"
      :aria-expanded="settings.overviewOpen"
      @click="settings.overviewOpen = !settings.overviewOpen"
    >
      <ChevronUp v-if="settings.overviewOpen" :size="14" />
      <template v-else>Diagram and charts <ChevronDown :size="14" /></template>
    </button>
    <template v-if="settings.overviewOpen">
      <FlowDiagram label="How it works" :steps="steps" :loop="loop" />
      <p v-if="isPast && samples.length === 0" class="charts second">No samples are kept from this time.</p>
      <div v-else class="charts">
        <TimeChart v-for="chart in charts" :key="chart.title" :chart="chart" :samples="samples" />
        <slot />
      </div>
    </template>
  </section>
</template>

<style scoped>
.overview {
  position: relative;
  flex: none;
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
  overflow: hidden;
}
.toggle {
  display: flex;
  align-items: center;
  justify-content: space-between;
  width: 100%;
  height: 26px;
  padding: 0 10px;
  font-size: var(--size-text);
  outline-offset: -3px;
}
.toggle:hover {
  color: var(--text);
}
.toggle[aria-expanded='true'] {
  position: absolute;
  right: 0;
  z-index: 1;
  width: auto;
}
.charts {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(190px, 1fr));
  gap: var(--space-2) var(--space-5);
  padding: var(--space-2) var(--space-3) var(--space-1);
  border-top: 1px solid var(--hairline);
}
/* In a short window the tables come first. */
@media (max-height: 560px) {
  .overview {
    order: 1;
  }
}
</style>
