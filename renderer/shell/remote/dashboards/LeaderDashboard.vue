<script setup lang="ts">
import { computed } from 'vue'
import { usePath } from '../../../shared/api/collection.ts'
import { groupOf, identityOf, referenceTo } from '../../../../main/explain/objects/object.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { useTime } from '../../../shared/stores/time.ts'
import CommandHint from '../../../shared/components/CommandHint.vue'
import Dashboard from '../../../shared/design/Dashboard.vue'
import type { DataColumn } from '../../../shared/design/data-table.ts'
import DataTable from '../../../shared/design/DataTable.vue'
import EmptyState from '../../../shared/design/EmptyState.vue'
import Panel from '../../../shared/design/Panel.vue'
import VitalRow from '../../../shared/design/VitalRow.vue'
import type { Stored } from '../../../../main/explain/diagnosis/snapshot.ts'
import { counted } from '../../../../main/text/number.ts'
import { ageSince } from '../../../../main/text/time.ts'
import { lastSeen, sortEvents, type ClusterEvent } from '../../../../main/explain/objects/events.ts'
import ComponentPods from './ComponentPods.vue'
import { useLeaderLease } from './leader-lease.ts'

/** The dashboard for a real cluster's scheduler or controller manager. */
const [navigation, time] = [useNavigation(), useTime()]
const { title, name, sources } =
  navigation.place.view === 'scheduler'
    ? { title: 'Scheduler', name: 'kube-scheduler', sources: /scheduler/ }
    : { title: 'Controllers', name: 'kube-controller-manager', sources: /controller|horizontal-pod-autoscaler/ }
const { leases, leader } = useLeaderLease(name)
const events = usePath(() => '/api/v1/events')
const sourceOf = (event: ClusterEvent): string => event.source?.component || event.reportingComponent || ''
const rows = computed(() => sortEvents(events.items.value.filter((event) => sources.test(sourceOf(event)))))
const vitals = computed(() => {
  if (!leader.value) return undefined
  const {
    lease: { spec },
    state,
    mark,
  } = leader.value
  return [
    { label: 'Leader Lease', value: state, alarm: mark === 'failed' },
    { label: 'Since renewal', value: spec?.renewTime ? ageSince(spec.renewTime, time.now) : '–' },
    { label: 'Lease duration', value: `${spec?.leaseDurationSeconds ?? 0}s` },
    { label: 'Leader transitions', value: spec?.leaseTransitions ?? 0 },
  ]
})
const columns: readonly DataColumn<ClusterEvent>[] = [
  {
    title: 'Reason',
    text: ({ reason }) => reason ?? '',
    mark: ({ type }) => (type === 'Warning' ? 'failed' : 'completed'),
  },
  {
    title: 'Age',
    text: (event) => ageSince(lastSeen(event), time.now),
    sort: (event) => -Date.parse(lastSeen(event) ?? ''),
  },
  { title: 'Object', text: ({ involvedObject }) => `${involvedObject?.kind}/${involvedObject?.name}` },
  { title: 'Message', text: ({ message }) => message ?? '', grows: true, words: true },
]

function inspect(event: ClusterEvent): void {
  const { apiVersion = '', kind = '', namespace = '', name = '' } = (event as Stored<'Event'>).involvedObject
  navigation.selectObject({ group: groupOf(apiVersion), kind, namespace, name })
}
</script>

<template>
  <Dashboard :title="title" sentence="Leader election and events. Queues and metrics are not in the Kubernetes API.">
    <template v-if="leader" #tools>
      <button class="button" @click="navigation.selectObject(referenceTo(leader.lease))">Inspect the Lease</button>
    </template>
    <template v-if="vitals">
      <VitalRow :vitals="vitals" />
      <p class="second">
        Holder: <span class="fact selectable">{{ leader?.lease.spec?.holderIdentity || 'none' }}</span>
      </p>
    </template>
    <p v-else-if="leases.error.value" role="status">
      The leader Lease could not be read: {{ leases.error.value.message }}
    </p>
    <p v-else-if="leases.state.value === 'live'" role="status">
      The cluster shows no Lease named {{ name }}, so the component's health is unknown.
    </p>
    <Panel title="Events" :note="rows.length ? counted(rows.length, 'event') : ''" fill class="events">
      <DataTable
        v-if="rows.length"
        label="Events"
        :columns="columns"
        :rows="rows"
        :row-key="identityOf"
        @choose="inspect"
      />
      <EmptyState v-else-if="events.error.value" title="Events could not be read">{{
        events.error.value.message
      }}</EmptyState>
      <EmptyState v-else-if="events.state.value === 'loading'" title="Reading events" busy />
      <EmptyState v-else title="No recent events" />
    </Panel>
    <ComponentPods :component="name" />
    <CommandHint :command="`kubectl get lease ${name} -n kube-system`" />
  </Dashboard>
</template>

<style scoped>
.events {
  flex: 1;
  min-height: 200px;
}
</style>
