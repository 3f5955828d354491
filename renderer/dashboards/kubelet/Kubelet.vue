<script setup lang="ts">
import { computed, reactive, watchEffect } from 'vue'
import type { ViewName } from '../../../preload/contract/views.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { hashOf, useNavigation } from '../../shared/stores/navigation.ts'
import ChartGrid from '../charts/ChartGrid.vue'
import type { Chart } from '../charts/series.ts'
import { usePart } from '../../shared/stores/part.ts'
import ComponentDashboard from '../frame/ComponentDashboard.vue'
import type { Suggestion } from '../frame/suggestion.ts'
import { useNodeInstance, useWorkNode } from '../node/use-node-instance.ts'
import { useWorkRequest } from '../node/use-work-request.ts'
import AllNodes from './AllNodes.vue'
import KubeletPanel from './KubeletPanel.vue'
import KubeletPicture from './KubeletPicture.vue'
import { relayOf } from './lane-story.ts'
import Nodes from './Nodes.vue'
import PodLifecycle from './PodLifecycle.vue'
import { cpuText } from '../../shared/format/resources.ts'
import { tabs } from './view.ts'

const cluster = useCluster()
const lab = useLab()
const navigation = useNavigation()
const part = usePart('kubelet', ['pod-lane'], 10)
// A lane tells more than a request that the kubelet only served.
const request = useWorkRequest((steps) => steps.findLast(({ pick }) => pick.kind !== 'request') ?? steps.at(-1))
const workNode = useWorkNode(part)
const relayNode = computed(() => request.record && relayOf(request.record)?.machine)
const { instance, machine } = useNodeInstance(
  'kubelet',
  reactive({ machine: computed(() => relayNode.value ?? workNode.machine), position: computed(() => part.position) }),
  ['pods'],
)

/** Routes such as `nodes/worker-1/runtime`, which lessons and bookmarks use. */
const ownViews = new Map<string | undefined, ViewName>([
  ['proxy', 'kube-proxy'],
  ['runtime', 'runtime'],
])
watchEffect(() => {
  const [on, part] = navigation.place.path
  const view = navigation.place.view === 'nodes' && ownViews.get(part)
  if (view) window.location.replace(hashOf({ view, path: [], on }))
})

/** A Node object may have no kubelet. */
const nodeName = computed(() => {
  const routed = navigation.place.on ?? navigation.place.path[0]
  const exists =
    lab.machines.some(({ name }) => name === routed) || cluster.nodes.some(({ metadata }) => metadata.name === routed)
  return exists ? routed! : machine.value
})
const routedTab = computed(() => {
  if (navigation.place.path[1] === 'lifecycle') return 'lifecycle'
  return nodeName.value !== machine.value ? 'nodes' : undefined
})
const suggestions: readonly Suggestion[] = [
  { label: 'Start a pod', command: 'kubectl run site --image=nginx' },
  { label: 'Start one that crashes', command: 'kubectl run crash --image=busybox -- false' },
  { label: 'Stop a pod', command: 'kubectl delete pod site' },
]
const charts: readonly Chart[] = [
  { title: 'Container CPU', format: cpuText, series: [{ label: 'usage', key: 'cpuMs', rate: true }] },
  { title: 'Container memory', bytes: true, series: [{ label: 'usage', key: 'memoryBytes' }] },
]
</script>

<template>
  <ComponentDashboard
    :instance="instance"
    :tabs="tabs"
    :suggestions="suggestions"
    :routed-tab="routedTab"
    :object-tabs="['lifecycle', 'nodes']"
  >
    <AllNodes v-if="instance.isAll" :machine="machine" />
    <KubeletPicture
      v-else
      :key="machine"
      :part="part"
      :request="request"
      :machine="machine"
      :down="instance.chosen?.state === 'down'"
    />
    <template #pods><KubeletPanel :instance="instance" /></template>
    <template #lifecycle><PodLifecycle :machine="nodeName" :pods="cluster.podsByNode.get(nodeName) ?? []" /></template>
    <template #nodes><Nodes :chosen="nodeName" /></template>
    <template #metrics><ChartGrid :source="lab.runtimeOf(machine)?.id" :charts="charts" /></template>
  </ComponentDashboard>
</template>
