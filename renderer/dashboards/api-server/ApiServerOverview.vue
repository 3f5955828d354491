<script setup lang="ts">
import { computed } from 'vue'
import type { RequestsView } from '../../../preload/contract/topics/api-server.ts'
import { counted } from '../../shared/format/number.ts'
import { durationText } from '../../shared/format/time.ts'
import type { FlowStep } from '../charts/flow.ts'
import OverviewPanel from '../charts/OverviewPanel.vue'
import type { Chart } from '../charts/series.ts'
import { useMetrics } from '../charts/use-samples.ts'
import { failureCount } from './requests.ts'
import { stages } from './stages.ts'

const props = defineProps<{ processId: string | undefined; view: RequestsView }>()
const samples = useMetrics(() => props.processId)
const steps = computed<FlowStep[]>(() => {
  const { priorityLevels = [], recent, watches } = props.view
  const values: Record<string, string> = {
    Authentication: `${failureCount(recent, 401)} unauthorized`,
    'Flow control': `${priorityLevels.reduce((sum, { waiting }) => sum + waiting, 0)} queued`,
    Authorization: `${failureCount(recent, 403)} forbidden`,
    'Mutating admission': `${failureCount(recent, 'admit')} rejected`,
    Validation: `${failureCount(recent, 422)} invalid`,
    'Validating admission': `${failureCount(recent, 'validate')} rejected`,
    etcd: counted(failureCount(recent, 409), 'conflict'),
    Watchers: counted(watches, 'watch', 'watches'),
  }
  return Object.entries(stages).map(([title, stage]) => ({ title, ...stage, value: values[title]! }))
})
const charts: readonly Chart[] = [
  {
    title: 'Requests per second',
    series: [
      { label: 'reads', key: 'reads', rate: true },
      { label: 'writes', key: 'writes', rate: true },
    ],
  },
  {
    title: 'Latency',
    format: durationText,
    series: [
      { label: 'p50', key: 'p50' },
      { label: 'p99', key: 'p99' },
    ],
  },
  { title: 'Watches', series: [{ label: 'open', key: 'watches' }] },
]
</script>

<template>
  <OverviewPanel :steps="steps" :charts="charts" :samples="samples" />
</template>
