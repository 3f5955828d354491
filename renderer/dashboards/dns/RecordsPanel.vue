<script setup lang="ts">
import type { DnsServer, DnsServiceRecord } from '../../../preload/contract/topics/node-network.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'

const props = defineProps<{ server: DnsServer | undefined }>()
const navigation = useNavigation()
const fullName = ({ name, namespace }: DnsServiceRecord): string => `${name}.${namespace}.svc.${props.server?.domain}`
const columns: readonly DataColumn<DnsServiceRecord>[] = [
  { title: 'Name', text: fullName, grows: true },
  { title: 'Answer', text: ({ data }) => (data === 'None' ? 'its ready pods’ IPs (headless)' : data) },
]
</script>

<template>
  <Panel
    title="Records"
    :note="server ? `${server.services.length} of ${server.serviceCount} Services, as ${server.pod} knows them` : ''"
    fill
    class="grow"
  >
    <DataTable
      label="Records"
      :columns="columns"
      :rows="server?.services ?? []"
      :row-key="fullName"
      :object-of="({ namespace, name }) => ({ group: '', kind: 'Service', namespace, name })"
      @choose="({ namespace, name }) => navigation.selectObject({ group: '', kind: 'Service', namespace, name })"
    >
      <template #empty><EmptyState title="No records">CoreDNS has read no Services.</EmptyState></template>
    </DataTable>
  </Panel>
</template>

<style scoped>
.grow {
  flex: 1;
  min-height: 200px;
}
</style>
