<script setup lang="ts">
import { computed } from 'vue'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { countText } from '../../../main/text/number.ts'
import { ruleConnections } from '../../../preload/contract/topics/network-tallies.ts'
import { machineOf } from '../../../preload/contract/process-id.ts'
import { withNodeColumn, type OnNode } from '../node/node-tables.ts'
import { groupsOf, isGap } from '../now/counts.ts'
import { useTally } from '../now/use-tally.ts'
import { keyOfRule } from './proxy-story.ts'
import { clockText } from '../../../main/text/time.ts'
import { useRecords, type RecordOf } from '../../shared/stores/part.ts'

type Connection = OnNode<RecordOf<'connection'>>

/** Without a `machine`, it lists the connections of all nodes. */
const props = defineProps<{ machine: string | undefined }>()
defineEmits<{ choose: [record: Connection] }>()
const list = useRecords(() => ({
  kinds: ['connection'] as const,
  ...(props.machine && { machine: props.machine }),
  limit: 100,
}))
const rows = computed(() => list.records.map((record) => ({ ...record, node: machineOf(record.process) })).reverse())
const tally = useTally(ruleConnections, () => ({ place: props.machine }))
const repeats = computed(() => {
  const groups = groupsOf(tally.value?.rows ?? [], ({ place, labels: { client, rule, verdict } }) =>
    [place, client, rule, verdict === 'passed'].join(),
  )
  return new Map(groups.map(({ key, count }) => [key, count]))
})
/** Only rules count connections. */
function repeatsOf({ node, facts: { client, rule, destination } }: Connection): number | undefined {
  if (!rule || !tally.value || isGap(tally.value, node)) return undefined
  return repeats.value.get([node, client.pod ?? client.machine, keyOfRule(rule), destination !== undefined].join()) ?? 0
}
const columns: readonly DataColumn<Connection>[] = [
  { title: 'Time', text: ({ time }) => clockText(time), tone: () => 'quiet' },
  { title: 'Client', text: ({ facts: { client } }) => client.pod ?? client.machine, grows: true },
  { title: 'Dialed', text: ({ facts }) => facts.rule?.name ?? facts.dialed },
  {
    title: 'Last minute',
    hint: 'How often the rule did the same for this client, whichever pod it picked',
    text: (record) => (repeatsOf(record) === undefined ? '–' : countText(repeatsOf(record)!)),
    sort: (record) => repeatsOf(record) ?? -1,
    align: 'right',
    whole: true,
  },
  { title: 'Sent to', text: ({ facts }) => facts.destination?.text ?? '–', whole: true },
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
    note="Each client’s first, with its repeats. Select one to draw it."
    fill
    style="flex: 1; min-height: 200px"
  >
    <DataTable
      label="Connections"
      :columns="withNodeColumn(columns, machine === undefined, ['Time'])"
      :rows="rows"
      :row-key="({ key }) => key"
      @choose="(record) => $emit('choose', record)"
    >
      <template #empty
        ><EmptyState v-if="list.isLoading" title="Loading" busy /><EmptyState v-else title="No connections yet"
          >No connection from {{ machine ? 'this' : 'any' }} node is recorded.</EmptyState
        ></template
      >
    </DataTable>
  </Panel>
</template>
