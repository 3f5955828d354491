<script setup lang="ts">
import { computed } from 'vue'
import { useLatest } from '../../shared/bridge/stream.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import ComponentDashboard from '../frame/ComponentDashboard.vue'
import type { Suggestion } from '../frame/suggestion.ts'
import { useInstance } from '../frame/use-instance.ts'
import MetricsTab from './MetricsTab.vue'
import RequestPicture from './RequestPicture.vue'
import RequestStages from './RequestStages.vue'
import RequestsTab from './RequestsTab.vue'
import { view } from './view.ts'

const navigation = useNavigation()
const { value: flow } = useLatest('observe.requestFlow', () => null)
const instance = useInstance('api-server', { preferred: () => flow.value?.commands[0]?.server.split('@')[1] })
const opened = computed(() => Number(navigation.place.path[0]) || undefined)
const suggestions: readonly Suggestion[] = [
  { label: 'Pass every gate', command: 'kubectl run hello --image=nginx' },
  { label: 'Be forbidden (403)', command: 'kubectl get secrets --as=jane' },
  { label: 'Send an invalid name (422)', command: 'kubectl create configmap Bad_Name' },
]
</script>

<template>
  <ComponentDashboard
    :instance="instance"
    :tabs="view.tabs!"
    :suggestions="suggestions"
    :routed-tab="opened ? 'requests' : undefined"
  >
    <RequestPicture v-if="flow" :flow="flow" :instance="instance.chosen!" :opened="opened" />
    <template #requests>
      <RequestStages v-if="opened" :span-id="opened" />
      <RequestsTab v-else :process-id="instance.processId" :has-peers="instance.all.length > 1" />
    </template>
    <template #metrics><MetricsTab :process-id="instance.processId" /></template>
  </ComponentDashboard>
</template>
