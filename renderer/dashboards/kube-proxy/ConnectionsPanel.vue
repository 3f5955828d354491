<script setup lang="ts">
import { computed } from 'vue'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { clockText } from '../../../main/text/time.ts'
import { useRecords, type RecordOf } from '../../shared/stores/part.ts'

type Connection = RecordOf<'connection'>

const props = defineProps<{ machine: string }>()
defineEmits<{ choose: [record: Connection] }>()
const list = useRecords(() => ({ kinds: ['connection'] as const, machine: props.machine, limit: 100 }))
const rows = computed(() => list.records.toReversed())
const columns: readonly DataColumn<Connection>[] = [
  { title: 'Time', text: ({ time }) => clockText(time), tone: () => 'quiet' },
  { title: 'Client', text: ({ facts: { client } }) => client.pod ?? client.machine, grows: true },
  { title: 'Service port', text: ({ facts }) => facts.rule?.name ?? '–' },
  { title: 'Dialed', text: ({ facts }) => facts.dialed },
  { title: 'Sent to', text: ({ facts }) => facts.destination?.text ?? '–' },
  {
    title: 'Result',
    text: ({ facts }) => (facts.obstacle ? 'failed' : 'connected'),
    tone: ({ facts }) => facts.obstacle && 'failed',
  },
]
</script>

<template>
  <Panel
    title="Connections"
    note="The last 100, without repeats. Select one to draw it."
    fill
    style="flex: 1; min-height: 200px"
  >
    <DataTable
      label="Connections"
      :columns="columns"
      :rows="rows"
      :row-key="({ key }) => key"
      @choose="(record) => $emit('choose', record)"
    >
      <template #empty
        ><EmptyState v-if="list.isLoading" title="Loading" busy /><EmptyState v-else title="No connections yet"
          >No connection from this node is recorded.</EmptyState
        ></template
      >
    </DataTable>
  </Panel>
</template>
