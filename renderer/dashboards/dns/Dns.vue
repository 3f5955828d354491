<script setup lang="ts">
import { computed } from 'vue'
import type { ServiceSpec } from '../../../main/api/generated/types.ts'
import type { DnsServer } from '../../../preload/contract/topics/node-network.ts'
import { useCore } from '../../shared/api/collection.ts'
import { learnSystemNames } from '../../shared/api/system-names.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePart, type RecordOf } from '../../shared/stores/part.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import ComponentDashboard from '../frame/ComponentDashboard.vue'
import type { Suggestion } from '../frame/suggestion.ts'
import { useInstance } from '../frame/use-instance.ts'
import { nameIn } from '../node/story.ts'
import { useListedRecord } from '../node/use-listed-record.ts'
import { useWorkRequest } from '../node/use-work-request.ts'
import DnsNow from './DnsNow.vue'
import DnsPicture from './DnsPicture.vue'
import LookupsPanel from './LookupsPanel.vue'
import RecordsPanel from './RecordsPanel.vue'
import { tabs } from './view.ts'

const navigation = useNavigation()
const player = usePlayer()
const { value: view } = useLatest('observe.dns', () => null)
const part = usePart('dns', ['lookup'])
const request = useWorkRequest((steps) => steps.at(-1))
const chosen = useListedRecord<RecordOf<'lookup'>>()
const record = computed(() => {
  const step = player.step?.component === 'dns' ? player.step : undefined
  const ofStep = step && [...part.focus, ...part.records].findLast(({ time }) => time === step.time)
  return chosen.value ?? part.picked ?? ofStep ?? (request.record ? undefined : part.records.at(-1))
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

const services = useCore('services')
learnSystemNames('Service', () => services.items.value)
/** What CoreDNS knew in the past is not recorded, so the Services of that time stand for it. */
const viewedServer = computed((): DnsServer | undefined => {
  if (!server.value || isAvailable('observe.topic')) return server.value
  const known = services.items.value.map(({ metadata: { namespace = '', name }, spec }) => {
    const { externalName, clusterIP } = spec as ServiceSpec
    return { namespace, name, data: externalName ?? clusterIP ?? '' }
  })
  const running = instance.all.some(({ state }) => state !== 'down')
  return { ...server.value, running, synced: true, services: known, serviceCount: known.length }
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
    <EmptyState v-if="!view || part.isLoading || request.isLoading" title="Loading" busy />
    <DnsPicture
      v-else-if="record || request.record"
      :record="record"
      :server="record ? record.facts.server : viewedServer"
      :request="record ? undefined : request.record"
    />
    <DnsNow v-else :server="viewedServer" />
    <template #lookups><LookupsPanel @choose="show" /></template>
    <template #records><RecordsPanel :server="server" /></template>
  </ComponentDashboard>
</template>
