<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import { isSystemNamespace } from '../../../main/explain/objects/workloads.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePart, type RecordOf } from '../../shared/stores/part.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import ComponentDashboard from '../frame/ComponentDashboard.vue'
import type { Suggestion } from '../frame/suggestion.ts'
import { useInstance } from '../frame/use-instance.ts'
import { nameIn } from '../node/story.ts'
import DnsPicture from './DnsPicture.vue'
import LookupsPanel from './LookupsPanel.vue'
import RecordsPanel from './RecordsPanel.vue'
import { tabs } from './view.ts'

const navigation = useNavigation()
const subject = useSubject()
const player = usePlayer()
const { value: view } = useLatest('observe.dns', () => null)
const part = usePart('dns', ['lookup'])
const chosen = shallowRef<RecordOf<'lookup'>>()
watch(
  () => part.position,
  () => (chosen.value = undefined),
)
const record = computed(() => {
  const step = player.step?.component === 'dns' ? player.step : undefined
  const all = part.records.filter(
    ({ facts }) => part.hasSubject || !isSystemNamespace(facts.client.pod?.split('/')[0] ?? ''),
  )
  const ofStep = step && [...part.focus, ...all].findLast(({ time }) => time === step.time)
  return chosen.value ?? part.picked ?? ofStep ?? all.at(-1)
})
const instance = useInstance('dns', {
  // A log must not change its pod while the user reads it.
  preferred: () => {
    const server = (navigation.place.tab ?? 'overview') === 'overview' && record.value?.facts.server
    return server ? nameIn(server.pod) : undefined
  },
})
const server = computed(
  () => view.value?.servers.find(({ pod }) => nameIn(pod) === instance.chosen?.name) ?? view.value?.servers[0],
)

/** CoreDNS learns or forgets a Service's name, which is a part without a lookup. */
const absence = computed(() => {
  const text = part.absence(subject.object ? 'no lookup concerns it' : 'it looked up no name')
  const hasService = player.steps.some(({ about }) => about.some((key) => key.startsWith('Service/')))
  return text && !part.partial && subject.command && hasService
    ? `No name was looked up for ${subject.command.title}.`
    : text
})

const lookUp = (name: string): string =>
  `kubectl run dns --image=busybox:1.28 --rm -i --restart=Never -- nslookup ${name}`
const suggestions: readonly Suggestion[] = [
  { label: 'Look up “kubernetes” from a pod', command: lookUp('kubernetes') },
  { label: 'Then a name from another namespace', command: lookUp('kube-dns') },
  { label: 'Add its namespace', command: lookUp('kube-dns.kube-system') },
]

function show(lookup: RecordOf<'lookup'>): void {
  chosen.value = lookup
  navigation.adjust({ tab: undefined })
}
</script>

<template>
  <ComponentDashboard :instance="instance" :tabs="tabs" :suggestions="suggestions">
    <DnsPicture
      v-if="view && !part.isLoading"
      :record="record"
      :server="record ? record.facts.server : server"
      :absence="absence"
    />
    <EmptyState v-else title="Loading" busy />
    <template #lookups><LookupsPanel @choose="show" /></template>
    <template #records><RecordsPanel :server="server" /></template>
  </ComponentDashboard>
</template>
