<script setup lang="ts">
import { computed } from 'vue'
import { useLatest } from '../../shared/bridge/stream.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import ComponentDashboard from '../frame/ComponentDashboard.vue'
import type { Suggestion } from '../frame/suggestion.ts'
import { useInstance } from '../frame/use-instance.ts'
import { nameIn } from '../node/story.ts'
import { useChoice } from '../node/use-choice.ts'
import { decisiveAttempt } from './dns-story.ts'
import DnsPicture from './DnsPicture.vue'
import DnsTables from './DnsTables.vue'
import { tabs } from './view.ts'

const navigation = useNavigation()
const { value: view } = useLatest('observe.dns', () => null)
const lookups = computed(() => view.value?.lookups ?? [])
const latest = computed(() => lookups.value.find(({ user }) => user))
const choice = useChoice(() => latest.value?.startedAt)
const lookup = computed(() => lookups.value.find(({ key }) => key === choice.value) ?? latest.value)
const instance = useInstance('dns', {
  // A log must not change its pod while the user reads it.
  preferred: () =>
    (navigation.place.tab ?? 'overview') === 'overview' && answeringServer.value
      ? nameIn(answeringServer.value.pod)
      : undefined,
})
const chosenServer = computed(
  () => view.value?.servers.find(({ pod }) => nameIn(pod) === instance.chosen?.name) ?? view.value?.servers[0],
)
const answeringServer = computed(() =>
  view.value?.servers.find(({ pod }) => lookup.value && pod === decisiveAttempt(lookup.value)?.server),
)

const suggestions: readonly Suggestion[] = [
  {
    label: 'Start a pod that looks up “kubernetes”',
    command: 'kubectl run dns --image=busybox:1.28 -- sh -c "nslookup kubernetes; sleep 1d"',
  },
  { label: 'Then a name from another namespace', command: 'kubectl exec dns -- nslookup kube-dns' },
  { label: 'Add its namespace', command: 'kubectl exec dns -- nslookup kube-dns.kube-system' },
]

function show(key: string): void {
  choice.value = key
  navigation.adjust({ tab: undefined })
}
</script>

<template>
  <ComponentDashboard :instance="instance" :tabs="tabs" :suggestions="suggestions">
    <DnsPicture v-if="view" :lookup="lookup" :server="answeringServer ?? chosenServer" />
    <template #lookups><DnsTables :lookups="lookups" @choose="show" /></template>
    <template #records><DnsTables :server="chosenServer" /></template>
  </ComponentDashboard>
</template>
