<script setup lang="ts">
import { Boxes, Download, HeartPulse, Network, Radio } from '@lucide/vue'
import { computed } from 'vue'
import type { CriView } from '../../../preload/contract/topics/node.ts'
import { counted } from '../../shared/format/number.ts'
import type { FlowStep } from '../charts/flow.ts'
import OverviewPanel from '../charts/OverviewPanel.vue'
import { pointsOf, type Chart } from '../charts/series.ts'
import { useMetrics } from '../charts/use-samples.ts'
import type { ApiObject } from '../../shared/api/object.ts'
import { conditionsOf } from '../../shared/api/health.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import ResourceTable from './ResourceTable.vue'
import { cpuText } from './resources.ts'

const props = defineProps<{ processId: string | undefined; node: ApiObject; pods: readonly ApiObject[] }>()
const samples = useMetrics(() => props.processId)
const runtime = useTopic(() => props.processId, 'cri')
const usage = computed(() => ({
  cpu: pointsOf(samples.value, { key: 'cpuMs', rate: true }).at(-1) ?? undefined,
  memory: samples.value.at(-1)?.values['memoryBytes'],
}))
const isReady = (pod: ApiObject): boolean =>
  conditionsOf(pod).some(({ type, status }) => type === 'Ready' && status === 'True')
const steps = computed<FlowStep[]>(() => {
  const { sandboxes = [], images = [], containers = [] } = (runtime.value.value ?? {}) as Partial<CriView>
  return [
    { title: 'kubelet', icon: Radio, text: 'Watches pods bound here', value: counted(props.pods.length, 'pod') },
    {
      title: 'Sandbox',
      icon: Network,
      text: 'Holds the pod’s network',
      value: counted(sandboxes.length, 'sandbox', 'sandboxes'),
    },
    { title: 'Image', icon: Download, text: 'The runtime pulls it', value: counted(images.length, 'image') },
    {
      title: 'Containers',
      icon: Boxes,
      text: 'The runtime starts them',
      value: `${containers.filter(({ state }) => state === 'running').length} running`,
    },
    {
      title: 'Status',
      icon: HeartPulse,
      text: 'The kubelet probes and reports',
      value: `${counted(props.pods.filter(isReady).length, 'pod')} ready`,
    },
  ]
})
const charts: readonly Chart[] = [
  { title: 'Container CPU', format: cpuText, series: [{ label: 'usage', key: 'cpuMs', rate: true }] },
  { title: 'Container memory', bytes: true, series: [{ label: 'usage', key: 'memoryBytes' }] },
]
</script>

<template>
  <OverviewPanel :steps="steps" :charts="charts" :samples="samples">
    <ResourceTable :node="node" :pods="pods" :usage="usage" />
  </OverviewPanel>
</template>
