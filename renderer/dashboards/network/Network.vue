<script setup lang="ts">
import { computed, ref } from 'vue'
import { useCore } from '../../shared/api/collection.ts'
import { nameKey } from '../../../main/explain/objects/object.ts'
import { isAvailable, isOffered } from '../../shared/bridge/availability.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import TabRow from '../../shared/design/TabRow.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import ChartGrid from '../charts/ChartGrid.vue'
import type { Chart } from '../charts/series.ts'
import PictureView from '../frame/PictureView.vue'
import PacketTrace from './PacketTrace.vue'
import ReachabilityMatrix from './ReachabilityMatrix.vue'
import RouteTest from './RouteTest.vue'
import ServiceLanes from './ServiceLanes.vue'
import { serviceRows } from './services.ts'

const navigation = useNavigation()
const services = useCore('services')
const slices = useCore('endpointSlices')
const search = ref('')

/** The ways to ask whether A can reach B, by the first segment of their route. */
const scopes = { reachability: 'Between workloads', trace: 'One connection', routes: 'One HTTP request' } as const
const paths = { Services: [], Reachability: ['reachability'], Metrics: ['metrics'] }
/** A path of two segments is a Service's namespace and name. */
const section = computed(() => {
  const { path } = navigation.place
  const [first = ''] = path.length === 2 ? [] : path
  return first === 'reachability' || isOffered('packet.trace') ? first : ''
})
const scope = computed(() => Object.entries(scopes).find(([id]) => id === section.value)?.[1])
const tab = computed(() => (scope.value ? 'Reachability' : section.value === 'metrics' ? 'Metrics' : 'Services'))
const rows = computed(() => serviceRows(services.items.value, slices.items.value))
const shown = computed(() =>
  rows.value.filter(({ service, addresses }) =>
    `${nameKey(service)} ${addresses}`.toLowerCase().includes(search.value.trim().toLowerCase()),
  ),
)
const charts: readonly Chart[] = [
  { title: 'Service connections per second', series: [{ label: 'new', key: 'connections', rate: true }] },
  {
    title: 'Policy decisions per second',
    series: [
      { label: 'allowed', key: 'allowed', rate: true },
      { label: 'dropped', key: 'dropped', rate: true, failure: true },
    ],
  },
]
const chooseScope = (title: string): void =>
  navigation.go('network', Object.entries(scopes).find(([, each]) => each === title)![0])
</script>

<template>
  <PictureView
    title="Network"
    :tabs="Object.keys(paths).slice(0, isOffered('packet.trace') ? 3 : 2)"
    :tab="tab"
    @choose="navigation.go('network', ...paths[$event as keyof typeof paths])"
  >
    <template v-if="tab === 'Services' || section === 'reachability'" #tools
      ><input
        v-model="search"
        class="field"
        type="search"
        placeholder="Search"
        :aria-label="scope ? 'Search workloads' : 'Search services'"
    /></template>
    <template v-if="scope">
      <p v-if="!isOffered('packet.trace')" class="second">
        Computed from NetworkPolicies. The cluster's network plugin may ignore them or add rules of its own.
      </p>
      <TabRow
        v-else
        class="scopes"
        :model-value="scope"
        :tabs="Object.values(scopes)"
        label="What to test"
        @update:model-value="chooseScope"
      />
      <ReachabilityMatrix v-if="section === 'reachability'" :search="search" />
      <RouteTest v-else-if="section === 'routes'" />
      <EmptyState v-else-if="!isAvailable('packet.trace')" title="Connections are traced in the present"
        >Return to now on the timeline.</EmptyState
      >
      <PacketTrace v-else :services="services.items.value" />
    </template>
    <ChartGrid
      v-else-if="tab === 'Metrics'"
      source="network"
      :charts="charts"
      :totals="{ Connections: 'connections', Dropped: 'dropped' }"
    />
    <EmptyState v-else-if="services.error.value && rows.length === 0" title="Services could not be read"
      ><span class="fact">{{ services.error.value.message }}</span></EmptyState
    >
    <EmptyState v-else-if="slices.error.value && !slices.items.value.length" title="EndpointSlices could not be read">{{
      slices.error.value.message
    }}</EmptyState>
    <EmptyState v-else-if="services.state.value === 'loading'" title="Reading services" busy />
    <EmptyState v-else-if="rows.length === 0" title="No services yet"
      >Every cluster creates one, <span class="fact">kubernetes</span>, for its own API server.</EmptyState
    >
    <EmptyState v-else-if="shown.length === 0" title="No Service matches the search" />
    <ServiceLanes v-else :rows="shown" :chosen="navigation.place.path.join('/')" />
  </PictureView>
</template>

<style scoped>
.tabs.scopes {
  padding: 0 var(--space-1);
}
</style>
