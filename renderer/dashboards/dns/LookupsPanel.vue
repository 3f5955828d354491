<script setup lang="ts">
import { computed } from 'vue'
import { decisiveAttempt, replyText } from '../../../preload/contract/network-wording.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { countText } from '../../../main/text/number.ts'
import { dnsLookups } from '../../../preload/contract/topics/network-tallies.ts'
import { groupsOf, isGap } from '../now/counts.ts'
import { useTally } from '../now/use-tally.ts'
import { isMiss } from './dns-figures.ts'
import { clockText } from '../../../main/text/time.ts'
import { useRecords, type RecordOf } from '../../shared/stores/part.ts'

type Lookup = RecordOf<'lookup'>

defineEmits<{ choose: [record: Lookup] }>()
const list = useRecords(() => ({ kinds: ['lookup'] as const, limit: 100 }))
const rows = computed(() => list.records.toReversed())
const tally = useTally(dnsLookups, () => ({}))
const repeats = computed(() => {
  const lookups = tally.value?.rows.filter((row) => !isMiss(row)) ?? []
  const groups = groupsOf(lookups, ({ labels: { client, name, result } }) =>
    [client, name, result === 'answered'].join(),
  )
  return new Map(groups.map(({ key, count }) => [key, count]))
})
function repeatsOf({ facts: { client, name, attempts } }: Lookup): number | undefined {
  if (!tally.value || isGap(tally.value)) return undefined
  const isAnswered = attempts.some(({ answers }) => answers.length > 0)
  return repeats.value.get([client.pod ?? client.machine, name, isAnswered].join()) ?? 0
}
const columns: readonly DataColumn<Lookup>[] = [
  { title: 'Time', text: ({ time }) => clockText(time), tone: () => 'quiet' },
  { title: 'Client', text: ({ facts: { client } }) => client.pod ?? client.machine },
  { title: 'Name', text: ({ facts }) => facts.name, grows: true },
  {
    title: 'Last minute',
    hint: 'How often this client asked for the name, with the same outcome',
    text: (record) => (repeatsOf(record) === undefined ? '–' : countText(repeatsOf(record)!)),
    sort: (record) => repeatsOf(record) ?? -1,
    align: 'right',
    whole: true,
  },
  { title: 'Result', text: ({ facts }) => replyText(decisiveAttempt(facts)) },
  { title: 'Names tried', text: ({ facts }) => String(facts.attempts.length), align: 'right' },
]
</script>

<template>
  <Panel title="Lookups" note="Each client’s first, with its repeats. Select one to draw it." fill class="grow">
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
