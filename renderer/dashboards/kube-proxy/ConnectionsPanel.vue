<script setup lang="ts">
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { clockText } from '../../shared/format/time.ts'
import type { Connection } from './proxy-story.ts'

defineProps<{ connections: readonly Connection[] }>()
defineEmits<{ choose: [key: string] }>()
const columns: readonly DataColumn<Connection>[] = [
  { title: 'Time', text: ({ time }) => clockText(time), tone: () => 'quiet' },
  { title: 'Client', text: ({ client }) => client.pod ?? client.machine, grows: true },
  { title: 'Service port', text: ({ service }) => service ?? '–' },
  { title: 'Dialed', text: ({ dialed }) => dialed },
  { title: 'Sent to', text: ({ endpoint }) => endpoint?.text ?? '–' },
  {
    title: 'Result',
    text: ({ obstacle }) => (obstacle ? 'failed' : 'connected'),
    tone: ({ obstacle }) => obstacle && 'failed',
  },
  { title: 'Count', text: ({ count }) => String(count), sort: ({ count }) => count, align: 'right' },
]
</script>

<template>
  <Panel
    title="Connections"
    note="Each recent client’s last connection to an address. Select one to draw it."
    fill
    style="flex: 1; min-height: 200px"
  >
    <DataTable
      label="Connections"
      :columns="columns"
      :rows="connections"
      :row-key="({ key }) => key"
      @choose="({ key }) => $emit('choose', key)"
    >
      <template #empty
        ><EmptyState title="No connections yet">Nothing on this node has connected to a Service.</EmptyState></template
      >
    </DataTable>
  </Panel>
</template>
