<script setup lang="ts">
import { computed } from 'vue'
import { decisiveAttempt, replyText } from '../../../preload/contract/network-wording.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { clockText } from '../../../main/text/time.ts'
import { useRecords, type RecordOf } from '../../shared/stores/part.ts'

type Lookup = RecordOf<'lookup'>

defineEmits<{ choose: [record: Lookup] }>()
const list = useRecords(() => ({ kinds: ['lookup'] as const, limit: 100 }))
const rows = computed(() => list.records.toReversed())
const columns: readonly DataColumn<Lookup>[] = [
  { title: 'Time', text: ({ time }) => clockText(time), tone: () => 'quiet' },
  { title: 'Client', text: ({ facts: { client } }) => client.pod ?? client.machine },
  { title: 'Name', text: ({ facts }) => facts.name, grows: true },
  { title: 'Result', text: ({ facts }) => replyText(decisiveAttempt(facts)) },
  { title: 'Names tried', text: ({ facts }) => String(facts.attempts.length), align: 'right' },
]
</script>

<template>
  <Panel title="Lookups" note="The last 100, without repeats. Select one to draw it." fill class="grow">
    <DataTable
      label="Lookups"
      :columns="columns"
      :rows="rows"
      :row-key="({ key }) => key"
      @choose="(record) => $emit('choose', record)"
    >
      <template #empty>
        <EmptyState v-if="list.isLoading" title="Loading" busy />
        <EmptyState v-else title="No lookups yet">No lookup is recorded.</EmptyState>
      </template>
    </DataTable>
  </Panel>
</template>

<style scoped>
.grow {
  flex: 1;
  min-height: 200px;
}
</style>
