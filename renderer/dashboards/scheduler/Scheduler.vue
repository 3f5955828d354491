<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Decision } from '../../../preload/contract/topics/scheduler.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLeader } from '../../shared/stores/leader.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import Dashboard from '../../shared/design/Dashboard.vue'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import InstancePicker from '../../shared/design/InstancePicker.vue'
import NotRunning from '../../shared/components/NotRunning.vue'
import Panel from '../../shared/design/Panel.vue'
import StandbyNotice from '../../shared/design/StandbyNotice.vue'
import { clockText } from '../../shared/format/time.ts'
import DecisionDetail from './DecisionDetail.vue'
import QueueList from './QueueList.vue'
import { outcomeMark } from './scheduler-views.ts'
import SchedulerOverview from './SchedulerOverview.vue'

const lab = useLab()
const navigation = useNavigation()
const id = ref<string>()
const instances = computed(() => lab.named('kube-scheduler'))
const leader = useLeader('kube-scheduler')
const decisionsTopic = useTopic(() => id.value, 'decisions')
const queuesTopic = useTopic(() => id.value, 'queues')
const decisions = computed(() => decisionsTopic.value.value ?? [])
const queues = computed(() => queuesTopic.value.value)
const chosen = computed(
  () => decisions.value.find((decision) => String(decision.id) === navigation.place.path[0]) ?? decisions.value[0],
)

const lists = [
  { key: 'active', title: 'Active', hint: 'Ready to schedule' },
  { key: 'backoff', title: 'Backoff', hint: 'Waiting to retry' },
  { key: 'unschedulable', title: 'Unschedulable', hint: 'Waiting for a cluster change' },
] as const
const columns: readonly DataColumn<Decision>[] = [
  { title: 'Time', text: (row) => clockText(row.time), tone: () => 'quiet' },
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
  <Dashboard title="Scheduler" sentence="Chooses a node for each new pod.">
    <template #tools>
      <InstancePicker v-model="id" :instances="instances" :leader="leader" label="Scheduler" />
      <button v-if="id" class="button" @click="navigation.selectProcess(id)">Inspect process</button>
    </template>
    <StandbyNotice
      v-if="id && leader && leader !== id && instances.some((instance) => instance.id === id)"
      :process="id"
      :leader="leader"
    />
    <NotRunning
      v-else-if="decisionsTopic.state.value !== 'live'"
      name="kube-scheduler"
      :running="instances.length > 0"
      :state="decisionsTopic.state.value"
    />
    <template v-else>
      <SchedulerOverview :process-id="id" :decision="chosen" />
      <div class="columns">
        <Panel title="Decisions" note="newest first" fill>
          <DataTable
            label="Decisions"
            :columns="columns"
            :rows="decisions"
            :row-key="(row) => String(row.id)"
            :chosen="chosen && String(chosen.id)"
            @choose="(row) => navigation.go('scheduler', String(row.id))"
          >
            <template #empty
              ><EmptyState title="No scheduling attempts yet">Create a pod to see one.</EmptyState></template
            >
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
  </Dashboard>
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
