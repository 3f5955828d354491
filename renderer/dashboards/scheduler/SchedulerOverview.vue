<script setup lang="ts">
import { ChartColumn, Funnel, Link, ListOrdered } from '@lucide/vue'
import { computed } from 'vue'
import type { Decision } from '../../../preload/contract/topics/scheduler.ts'
import { counted } from '../../shared/format/number.ts'
import type { FlowStep } from '../charts/flow.ts'
import OverviewPanel from '../charts/OverviewPanel.vue'
import type { Chart } from '../charts/series.ts'
import { useMetrics } from '../charts/use-samples.ts'

const props = defineProps<{ processId: string | undefined; decision: Decision | undefined }>()
const samples = useMetrics(() => props.processId)
const steps = computed<FlowStep[]>(() => {
  const { decision } = props
  const best = decision?.scored[0]
  return [
    { title: 'Queue', icon: ListOrdered, text: 'Takes the next pod without a node', value: decision?.pod ?? '–' },
    {
      title: 'Filter',
      icon: Funnel,
      text: 'Removes nodes that cannot run it',
      value: decision ? `${decision.feasible} of ${counted(decision.nodeCount, 'node')} feasible` : '–',
    },
    {
      title: 'Score',
      icon: ChartColumn,
      text: 'Ranks the feasible nodes',
      value: best?.plugins.length ? `top score ${best.total}` : '–',
    },
    {
      title: 'Bind',
      icon: Link,
      text: 'Sets spec.nodeName',
      value: decision?.node ? decision.node : (decision?.outcome ?? '–'),
    },
  ]
})
const charts: readonly Chart[] = [
  {
    title: 'Pending pods',
    series: [
      { label: 'active', key: 'active' },
      { label: 'backoff', key: 'backoff' },
      { label: 'unschedulable', key: 'unschedulable', failure: true },
    ],
  },
  {
    title: 'Attempts per second',
    series: [
      { label: 'scheduled', key: 'scheduled', rate: true },
      { label: 'failed', key: 'failed', rate: true, failure: true },
    ],
  },
]
</script>

<template>
  <OverviewPanel
    :steps="steps"
    :charts="charts"
    :samples="samples"
    loop="A pod that is not bound returns to the queue"
  />
</template>
