<script setup lang="ts">
import { ListOrdered, PenLine, Radio, Scale } from '@lucide/vue'
import { computed } from 'vue'
import { counted, countText } from '../../shared/format/number.ts'
import type { FlowStep } from '../charts/flow.ts'
import OverviewPanel from '../charts/OverviewPanel.vue'
import { gaugeChart, outcomeChart } from '../charts/series.ts'
import { useMetrics } from '../charts/use-samples.ts'

const props = defineProps<{ processId: string | undefined }>()
const samples = useMetrics(() => props.processId)
const latest = (key: string): number => samples.value.at(-1)?.values[key] ?? 0
const steps = computed<FlowStep[]>(() => [
  {
    title: 'Watch',
    icon: Radio,
    text: 'Informers report changed objects',
    value: `${countText(latest('adds'))} keys added`,
  },
  { title: 'Work queue', icon: ListOrdered, text: 'Holds each object’s key once', value: `${latest('depth')} queued` },
  {
    title: 'Reconcile',
    icon: Scale,
    text: 'Compares desired and actual state',
    value: counted(latest('reconciles'), 'reconcile'),
  },
  {
    title: 'Write',
    icon: PenLine,
    text: 'Creates, updates or deletes objects',
    value: counted(latest('failures'), 'error'),
  },
])
const charts = [
  outcomeChart('Reconciles', 'reconciles', 'failures'),
  gaugeChart('Keys in work queues', { ready: 'depth', delayed: 'delayed' }),
]
</script>

<template>
  <OverviewPanel
    :steps="steps"
    :charts="charts"
    :samples="samples"
    loop="Each write causes a watch event, until nothing differs"
  />
</template>
