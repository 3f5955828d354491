<script setup lang="ts">
import { computed } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useWork } from '../../shared/stores/work.ts'
import { machineOf } from '../../../preload/contract/process-id.ts'
import ComponentDashboard from '../frame/ComponentDashboard.vue'
import type { Suggestion } from '../frame/suggestion.ts'
import { useInstance } from '../frame/use-instance.ts'
import MetricsTab from './MetricsTab.vue'
import RequestPicture from './RequestPicture.vue'
import RequestStages from './RequestStages.vue'
import RequestsTab from './RequestsTab.vue'
import { useRequests } from './use-requests.ts'
import { view } from './view.ts'

const navigation = useNavigation()
const work = useWork()
const requests = useRequests()
const server = (): string | undefined => requests.shown && machineOf(requests.shown.process)
const instance = useInstance('api-server', { routed: () => work.picked && server(), followed: server })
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
    <RequestPicture v-if="instance.chosen" :requests="requests" :instance="instance.chosen" />
    <template #requests>
      <RequestStages v-if="opened" :span-id="opened" />
      <RequestsTab v-else :process-id="instance.processId" :has-peers="instance.all.length > 1" />
    </template>
    <template #metrics><MetricsTab :process-id="instance.processId" /></template>
  </ComponentDashboard>
</template>
