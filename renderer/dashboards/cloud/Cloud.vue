<script setup lang="ts">
import { computed, ref } from 'vue'
import type { InstanceRow, LoadBalancerRow } from '../../../preload/contract/topics/cloud.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import { call } from '../../shared/bridge/bridge.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import Dashboard from '../../shared/design/Dashboard.vue'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import VitalRow from '../../shared/design/VitalRow.vue'
import { counted } from '../../shared/format/number.ts'
import { showLabs } from '../../shell/labs/labs.ts'
import { hostAddresses, faultText } from './cloud-view.ts'
import CloudOverview from './CloudOverview.vue'

const lab = useLab()
const navigation = useNavigation()
const toasts = useToasts()
const provider = computed(() => lab.named('cloud-provider')[0]?.id)
const topic = useTopic(() => provider.value, 'cloud')
const view = computed(() => topic.value.value)
const running = computed(() => provider.value !== undefined || lab.named('cloud-controller-manager').length > 0)
/** The instance whose termination awaits a confirming click. */
const awaitingConfirmation = ref('')
const chosen = ref('')

const vitals = computed(() => {
  const shown = view.value!
  const failed = shown.calls.reduce((sum, { failed: count }) => sum + count, 0)
  return [
    { label: 'Region', value: shown.region },
    { label: 'Instances', value: shown.instances.length },
    { label: 'Routes', value: shown.routes.length },
    { label: 'Load balancers', value: shown.loadBalancers.length },
    {
      label: 'Requests',
      value: shown.calls.reduce((sum, { count }) => sum + count, 0),
      hint: 'Calls to the provider’s API',
    },
    { label: 'Failed', value: failed, alarm: failed > 0 },
  ]
})
const balancerColumns: readonly DataColumn<LoadBalancerRow>[] = [
  {
    title: 'Service',
    text: (row) => row.description,
    mark: (row) => (row.healthyTargets.length > 0 ? 'running' : 'failed'),
    grows: true,
  },
  { title: 'Address', text: (row) => row.address, whole: true },
  { title: 'Ports', text: (row) => row.ports.map(({ port, protocol }) => `${port}/${protocol}`).join(', ') },
  {
    title: 'On this computer',
    hint: 'The address for your browser or curl',
    text: (row) => hostAddresses(row) || '–',
  },
  {
    title: 'Healthy',
    hint: 'Healthy nodes / total nodes',
    text: (row) => `${row.healthyTargets.length}/${row.targets.length}`,
    align: 'right',
  },
  { title: 'Connections', text: (row) => String(row.connections), sort: (row) => row.connections, align: 'right' },
]
const instanceColumns: readonly DataColumn<InstanceRow>[] = [
  {
    title: 'Instance',
    text: (row) => row.name,
    mark: (row) => (row.state === 'running' ? 'running' : row.state === 'pending' ? 'pending' : 'failed'),
    grows: true,
  },
  { title: 'Zone', text: (row) => row.zone },
  { title: 'Type', text: (row) => row.type },
  { title: 'State', text: (row) => row.state },
  { title: 'Group', text: (row) => row.group || '–' },
]

function act(what: string, done: Promise<unknown>): void {
  done.catch((error: unknown) => toasts.failure(what, error))
}
function setFault(latencyMs: number, errorRate: number): void {
  act('The fault was not injected', call('faults.cloudTrouble', { latencyMs, errorRate }))
}
function terminate(): void {
  if (awaitingConfirmation.value !== chosen.value) {
    awaitingConfirmation.value = chosen.value
    return
  }
  awaitingConfirmation.value = ''
  act(`${chosen.value} was not terminated`, call('faults.terminateInstance', { instance: chosen.value }))
}
function openService(row: LoadBalancerRow): void {
  const [namespace = '', name = ''] = row.description.split('/')
  navigation.selectObject({ group: '', kind: 'Service', namespace, name })
}
</script>

<template>
  <Dashboard
    title="Cloud"
    :sentence="
      view
        ? faultText(view.trouble)
        : 'The cloud controller manager connects a cluster to its provider’s nodes, routes and load balancers.'
    "
  >
    <template v-if="view" #tools>
      <span class="label">Inject a fault</span>
      <button
        class="button"
        :aria-pressed="view.trouble.latencyMs > 0"
        @click="setFault(view.trouble.latencyMs > 0 ? 0 : 5_000, view.trouble.errorRate)"
      >
        5 s latency
      </button>
      <button
        class="button"
        :aria-pressed="view.trouble.errorRate > 0 && view.trouble.errorRate < 1"
        @click="setFault(view.trouble.latencyMs, view.trouble.errorRate === 0.3 ? 0 : 0.3)"
      >
        30 % errors
      </button>
      <button
        class="button"
        :aria-pressed="view.trouble.errorRate >= 1"
        @click="setFault(view.trouble.latencyMs, view.trouble.errorRate >= 1 ? 0 : 1)"
      >
        Outage
      </button>
    </template>
    <EmptyState v-if="!lab.machineryKnown" title="Waiting for the cluster" busy />
    <EmptyState v-else-if="!running" title="This lab has no cloud controller manager">
      Without a cloud provider, nodes have no zones and Services of type LoadBalancer stay pending.
      <template #actions>
        <button class="button primary" @click="showLabs('cloud')">Create a cloud lab</button>
      </template>
    </EmptyState>
    <EmptyState v-else-if="!view" title="Loading cloud resources" busy />
    <template v-else>
      <CloudOverview :process-id="provider" :view="view" />
      <VitalRow :vitals="vitals" />
      <Panel
        title="Load balancers"
        :note="counted(view.loadBalancers.length, 'load balancer')"
        fill
        class="part balancers"
      >
        <DataTable
          label="Load balancers"
          :columns="balancerColumns"
          :rows="view.loadBalancers"
          :row-key="(row) => row.name"
          @choose="openService"
        >
          <template #empty
            ><EmptyState title="No load balancers"
              >The first Service of type LoadBalancer gets one.</EmptyState
            ></template
          >
        </DataTable>
      </Panel>
      <Panel
        title="Instances"
        :note="
          view.nodeGroups.map(({ name, min, max, target }) => `${name}: ${target} of ${min}–${max}`).join(', ') ||
          counted(view.zones.length, 'zone')
        "
        fill
        class="part"
      >
        <template v-if="chosen" #tools
          ><button
            class="button"
            @click="navigation.selectObject({ group: '', kind: 'Node', namespace: '', name: chosen })"
          >
            Inspect node</button
          ><button class="button" @click="terminate">
            {{ awaitingConfirmation === chosen ? `Confirm termination of ${chosen}` : `Terminate ${chosen}` }}
          </button></template
        >
        <DataTable
          label="Instances"
          :columns="instanceColumns"
          :rows="view.instances"
          :row-key="(row) => row.id"
          :chosen="view.instances.find(({ name }) => name === chosen)?.id"
          @choose="(row) => (chosen = row.name)"
        />
      </Panel>
      <CommandHint command="kubectl get services -A --field-selector spec.type=LoadBalancer" />
    </template>
  </Dashboard>
</template>

<style scoped>
.part {
  flex: 1;
  min-height: 214px;
}
.balancers {
  min-height: 236px;
}
</style>
