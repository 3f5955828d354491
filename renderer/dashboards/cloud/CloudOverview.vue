<script setup lang="ts">
import { Cloud, Cog, Radio, Server } from '@lucide/vue'
import { computed } from 'vue'
import type { CloudView } from '../../../preload/contract/topics/cloud.ts'
import { counted } from '../../shared/format/number.ts'
import type { FlowStep } from '../charts/flow.ts'
import OverviewPanel from '../charts/OverviewPanel.vue'
import { gaugeChart, outcomeChart } from '../charts/series.ts'
import { useMetrics } from '../charts/use-samples.ts'

const props = defineProps<{ processId: string | undefined; view: CloudView }>()
const samples = useMetrics(() => props.processId)
const steps = computed<FlowStep[]>(() => [
  { title: 'Watch', icon: Radio, text: 'Nodes and LoadBalancer Services' },
  { title: 'Cloud controller manager', icon: Cog, text: 'Runs node, route and service controllers' },
  { title: 'Provider API', icon: Cloud, text: 'Creates and looks up resources', value: props.view.region },
  {
    title: 'Cloud resources',
    icon: Server,
    text: 'Instances, routes and load balancers',
    value: counted(props.view.loadBalancers.length, 'load balancer'),
  },
])
const charts = [
  outcomeChart('Provider calls', 'calls', 'failed'),
  gaugeChart('Resources', { instances: 'instances', 'load balancers': 'loadBalancers' }),
]
</script>

<template>
  <OverviewPanel
    :steps="steps"
    :charts="charts"
    :samples="samples"
    loop="Zones and addresses are written back to the objects"
  />
</template>
