<script setup lang="ts">
import type { DnsServiceRecord } from '../../../preload/contract/topics/node-network.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { clockText } from '../../shared/format/time.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { decisiveAttempt, replyText, type Lookup, type Server } from './dns-story.ts'

/** The table of `lookups`, or else that of the server's records. */
const props = defineProps<{ lookups?: readonly Lookup[]; server?: Server | undefined }>()
defineEmits<{ choose: [key: string] }>()
const navigation = useNavigation()
const lookupColumns: readonly DataColumn<Lookup>[] = [
  { title: 'Time', text: ({ time }) => clockText(time), tone: () => 'quiet' },
  { title: 'Client', text: ({ client }) => client.pod ?? client.machine },
  { title: 'Name', text: ({ name }) => name, grows: true },
  { title: 'Result', text: (lookup) => replyText(decisiveAttempt(lookup)) },
  { title: 'Names tried', text: ({ attempts }) => String(attempts.length), align: 'right' },
  { title: 'Count', text: ({ count }) => String(count), sort: ({ count }) => count, align: 'right' },
]
const fullName = ({ name, namespace }: DnsServiceRecord): string => `${name}.${namespace}.svc.${props.server?.domain}`
const recordColumns: readonly DataColumn<DnsServiceRecord>[] = [
  { title: 'Name', text: fullName, grows: true },
  { title: 'Answer', text: ({ data }) => (data === 'None' ? 'its ready pods’ IPs (headless)' : data) },
]
</script>

<template>
  <Panel
    v-if="lookups"
    title="Lookups"
    note="Each recent client’s last lookup of a name. Select one to draw it."
    fill
    class="grow"
  >
    <DataTable
      label="Lookups"
      :columns="lookupColumns"
      :rows="lookups"
      :row-key="({ key }) => key"
      @choose="({ key }) => $emit('choose', key)"
    >
      <template #empty><EmptyState title="No lookups yet">No pod has looked up a name.</EmptyState></template>
    </DataTable>
  </Panel>
  <Panel
    v-else
    title="Records"
    :note="server ? `${server.services.length} of ${server.serviceCount} Services, as ${server.pod} knows them` : ''"
    fill
    class="grow"
  >
    <DataTable
      label="Records"
      :columns="recordColumns"
      :rows="server?.services ?? []"
      :row-key="fullName"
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
