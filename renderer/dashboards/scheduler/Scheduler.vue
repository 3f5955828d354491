<script setup lang="ts">
import { computed } from 'vue'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import ChartGrid from '../charts/ChartGrid.vue'
import ComponentDashboard from '../frame/ComponentDashboard.vue'
import type { Suggestion } from '../frame/suggestion.ts'
import { useInstance } from '../frame/use-instance.ts'
import DecisionsTab from './DecisionsTab.vue'
import { charts } from './metrics.ts'
import SchedulerPicture from './SchedulerPicture.vue'
import { view } from './view.ts'

const navigation = useNavigation()
const debug = useDebugger()
const instance = useInstance('scheduler')
const { value: logged } = useTopic(() => instance.processId, 'decisions')
const { value: queues } = useTopic(() => instance.processId, 'queues')
const decisions = computed(() => logged.value ?? [])
const chosen = computed(() => {
  const routed = decisions.value.find(({ id }) => String(id) === navigation.place.path[0])
  if (debug.stepsOf('scheduler').length > 0) return routed ?? decisions.value[0]
  // A retry that fails again is no news, but the pod that the user caused last shows its newest attempt.
  const last = decisions.value.find(({ byUser, attempt, node }) => byUser && (attempt === 1 || node))
  return routed ?? decisions.value.find(({ uid }) => uid === last?.uid) ?? decisions.value[0]
})
const suggestions: readonly Suggestion[] = [
  { label: 'Place three pods', command: 'kubectl create deployment spread --image=nginx --replicas=3' },
  { label: 'Request too much', command: 'kubectl set resources deployment spread --requests=cpu=64' },
]
</script>

<template>
  <ComponentDashboard :instance="instance" :tabs="view.tabs!" :suggestions="suggestions">
    <SchedulerPicture
      :chosen="chosen"
      :decisions="decisions"
      :queues="instance.chosen?.state === 'running' ? queues : undefined"
    />
    <template #decisions><DecisionsTab :decisions="decisions" :chosen="chosen" :queues="queues" /></template>
    <template #metrics><ChartGrid :source="instance.processId" :charts="charts" /></template>
  </ComponentDashboard>
</template>
