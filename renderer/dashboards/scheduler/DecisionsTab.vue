<script setup lang="ts">
import { computed } from 'vue'
import type { Decision, QueuesView } from '../../../preload/contract/topics/scheduler.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { countText } from '../../../main/text/number.ts'
import { clockText } from '../../../main/text/time.ts'
import type { Repeated } from '../now/repeats.ts'
import DecisionDetail from './DecisionDetail.vue'
import QueueList from './QueueList.vue'
import { decisionLines, lineKeyOf, outcomeMark } from './scheduler-views.ts'

const props = defineProps<{
  decisions: readonly Decision[]
  chosen: Decision | undefined
  queues: QueuesView | undefined
}>()
const navigation = useNavigation()
const lines = computed(() => decisionLines(props.decisions))

const lists = [
  { key: 'active', title: 'Active', hint: 'Ready to schedule' },
  { key: 'backoff', title: 'Backoff', hint: 'Waiting to retry' },
  { key: 'unschedulable', title: 'Unschedulable', hint: 'Waiting for a cluster change' },
] as const
const columns: readonly DataColumn<Repeated<Decision>>[] = [
  { title: 'Time', text: (row) => clockText(row.time), tone: () => 'quiet' },
  {
    title: 'Count',
    hint: 'How often the log has this result for the pod. The row shows the newest.',
    text: (row) => countText(row.times),
    sort: (row) => row.times,
    align: 'right',
  },
  { title: 'Pod', text: (row) => row.pod, mark: (row) => outcomeMark(row.outcome), grows: true },
  { title: 'Node', text: (row) => row.node || '–' },
  {
    title: 'Feasible',
    text: (row) => `${row.feasible}/${row.nodeCount}`,
    sort: (row) => row.feasible,
    align: 'right',
    hint: 'Feasible nodes / total nodes',
  },
]
</script>

<template>
  <div class="columns">
    <Panel title="Decisions" note="newest first" fill>
      <DataTable
        label="Decisions"
        :columns="columns"
        :rows="lines"
        :row-key="(row) => row.likeness"
        :chosen="chosen && lineKeyOf(chosen)"
        @choose="(row) => navigation.adjust({ path: [String(row.id)] })"
      >
        <template #empty><EmptyState title="No scheduling attempts yet">Create a pod to see one.</EmptyState></template>
      </DataTable>
    </Panel>
    <DecisionDetail v-if="chosen" :decision="chosen" />
  </div>
  <div v-if="queues" class="queues">
    <QueueList
      v-for="list in lists"
      :key="list.key"
      :title="list.title"
      :hint="list.hint"
      :pods="queues[list.key] ?? []"
      :count="queues.counts[list.key]"
    />
  </div>
</template>

<style scoped>
.queues {
  display: grid;
  flex: none;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  gap: var(--space-3);
}
.columns {
  display: grid;
  flex: 1;
  grid-template-columns: repeat(auto-fit, minmax(min(400px, 100%), 1fr));
  gap: var(--space-3);
  min-height: 340px;
}
/* In a narrow view, stacks the columns and scrolls. */
@container main (max-width: 843px) {
  .columns {
    flex: none;
    grid-auto-rows: minmax(0, 1fr);
    height: max(640px, 100% - 130px);
  }
}
</style>
