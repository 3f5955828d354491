<script setup lang="ts">
import { computed } from 'vue'
import VitalRow from '../../shared/design/VitalRow.vue'
import { countText, rateText } from '../../../main/text/number.ts'
import { durationText } from '../../../main/text/time.ts'
import { useTime } from '../../shared/stores/time.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import ChartGrid from '../charts/ChartGrid.vue'
import { charts } from './metrics.ts'
import { failureCount, latency, requestRate } from './requests.ts'

const props = defineProps<{ processId: string | undefined }>()
const time = useTime()
const { value: view } = useTopic(() => props.processId, 'requests')
const vitals = computed(() => {
  const recent = view.value?.recent ?? []
  const failed = recent.filter((request) => request.code >= 500).length
  return [
    {
      label: 'Requests',
      value: rateText(requestRate(recent, time.now)),
      unit: '/s',
      hint: 'Requests per virtual second, over the last 10 s',
    },
    {
      label: 'In flight',
      value: (view.value?.inflight.reads ?? 0) + (view.value?.inflight.writes ?? 0),
      hint: `${view.value?.inflight.reads ?? 0} reads, ${view.value?.inflight.writes ?? 0} writes`,
    },
    { label: 'Watches', value: view.value?.watches ?? 0, hint: 'Open watch connections' },
    {
      label: 'p50 latency',
      value: durationText(latency(recent, 0.5)),
      hint: 'Median latency of recent requests, excluding watches',
    },
    {
      label: 'p99 latency',
      value: durationText(latency(recent, 0.99)),
      hint: '99th percentile latency of recent requests',
    },
    {
      label: 'Server errors',
      value: failed,
      hint: `5xx responses among the last ${recent.length}`,
      alarm: failed > 0,
    },
    {
      label: 'Total',
      value: countText((view.value?.counts ?? []).reduce((sum, count) => sum + count.count, 0)),
      hint: 'Finished requests since it started',
    },
  ]
})
const refusals = computed(() => {
  const { recent = [], priorityLevels = [] } = view.value ?? {}
  const stages = {
    Unauthorized: 'Authentication',
    Forbidden: 'Authorization',
    'Denied (mutating)': 'Mutating admission',
    Invalid: 'Validation',
    'Denied (validating)': 'Validating admission',
    Conflicts: 409,
  } as const
  const hint = `Among the last ${recent.length} requests`
  return [
    { label: 'Queued', value: priorityLevels.reduce((sum, { waiting }) => sum + waiting, 0) },
    ...Object.entries(stages).map(([label, stage]) => ({ label, value: failureCount(recent, stage), hint })),
  ]
})
</script>

<template>
  <VitalRow :vitals="vitals" />
  <ChartGrid :source="processId" :charts="charts" />
  <VitalRow :vitals="refusals" />
</template>
