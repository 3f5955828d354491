<script setup lang="ts">
import type { CloudView, LoadBalancerRow } from '../../../preload/contract/topics/cloud.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import Panel from '../../shared/design/Panel.vue'
import { counted } from '../../../main/text/number.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import { whyMissing } from '../../shared/bridge/host.ts'
import { hostAddresses } from './cloud-view.ts'

defineProps<{ view: CloudView }>()
const navigation = useNavigation()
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
    hint: whyMissing('hostPorts') ?? 'The address for your browser or curl',
    text: (row) => hostAddresses(row) || '–',
  },
  {
    title: 'Healthy',
    hint: 'Healthy nodes / total nodes',
    text: (row) => `${row.healthyTargets.length}/${row.targets.length}`,
    align: 'right',
  },
  {
    title: 'From outside',
    hint: 'Connections from outside the cluster, since the load balancer was created',
    text: (row) => String(row.connections),
    sort: (row) => row.connections,
    align: 'right',
  },
]

function openService(row: LoadBalancerRow): void {
  const [namespace = '', name = ''] = row.description.split('/')
  navigation.selectObject({ group: '', kind: 'Service', namespace, name })
}
</script>

<template>
  <Panel title="Load balancers" :note="counted(view.loadBalancers.length, 'load balancer')" fill>
    <DataTable
      label="Load balancers"
      :columns="balancerColumns"
      :rows="view.loadBalancers"
      :row-key="(row) => row.name"
      @choose="openService"
    >
      <template #empty
        ><EmptyState title="No load balancers">The first Service of type LoadBalancer gets one.</EmptyState></template
      >
    </DataTable>
  </Panel>
</template>
