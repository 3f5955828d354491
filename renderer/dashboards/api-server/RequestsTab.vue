<script setup lang="ts">
import { Pause, Play } from '@lucide/vue'
import { computed, ref, shallowRef } from 'vue'
import type { AdmissionPluginView, LoggedRequest } from '../../../preload/contract/topics/api-server.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import Bars from '../../shared/design/Bars.vue'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import TabRow from '../../shared/design/TabRow.vue'
import { countText } from '../../../main/text/number.ts'
import { clockText, durationText } from '../../../main/text/time.ts'
import type { Repeated } from '../now/repeats.ts'
import PriorityLevels from './PriorityLevels.vue'
import { filterRequests, requestLines, type RequestFilter } from './requests.ts'

const props = defineProps<{ processId: string | undefined; hasPeers: boolean }>()
const navigation = useNavigation()
const { value: view } = useTopic(() => props.processId, 'requests')

const filter = ref<RequestFilter>({ text: '', heartbeats: false, watches: false, userOnly: false })
const pausedLog = shallowRef<readonly LoggedRequest[]>()
const rows = computed(() => requestLines(filterRequests(pausedLog.value ?? view.value?.recent ?? [], filter.value)))

const sides = ['Top requests', 'Priority', 'Admission'] as const
const side = ref<string>('Top requests')
const levels = computed(() => view.value?.priorityLevels)
const admission = computed(() => view.value?.admission ?? [])
const admissionColumns: readonly DataColumn<AdmissionPluginView>[] = [
  { title: 'Plugin', text: (row) => row.name, grows: true, tone: (row) => (row.rejected > 0 ? 'failed' : undefined) },
  {
    title: 'Phase',
    hint: 'admit is mutating admission; validate is validating admission',
    text: (row) => row.type,
    tone: () => 'quiet',
  },
  {
    title: 'Calls',
    hint: 'Calls and rejections',
    text: (row) => (row.rejected > 0 ? `${countText(row.asked)}, ${row.rejected} denied` : countText(row.asked)),
    sort: (row) => row.asked,
    align: 'right',
  },
]
const topRequests = computed(() =>
  (view.value?.counts ?? [])
    .filter((count) => count.resource !== '')
    .map((count) => ({ label: `${count.verb} ${count.resource}`, value: count.count })),
)

const columns: readonly DataColumn<Repeated<LoggedRequest>>[] = [
  { title: 'Time', text: (row) => clockText(row.startedAt, 3), sort: (row) => row.id, tone: () => 'quiet' },
  {
    title: 'Count',
    hint: 'How often the log has this request. The row shows the newest.',
    text: (row) => countText(row.times),
    sort: (row) => row.times,
    align: 'right',
  },
  { title: 'Verb', text: (row) => row.verb || row.method.toLowerCase() },
  { title: 'Path', text: (row) => row.path, grows: true },
  {
    title: 'Code',
    text: (row) => (row.code === 0 ? (row.durationMs === undefined ? '…' : '–') : String(row.code)),
    sort: (row) => row.code,
    tone: (row) => (row.code >= 400 ? 'failed' : undefined),
  },
  {
    title: 'Duration',
    text: (row) =>
      row.durationMs === undefined ? (row.verb === 'watch' ? 'open' : '…') : durationText(row.durationMs),
    sort: (row) => row.durationMs ?? Infinity,
    align: 'right',
  },
  {
    title: 'User',
    text: (row) => row.user.replace('system:serviceaccount:', 'sa:'),
    tone: (row) => (row.user.startsWith('system:') ? 'quiet' : undefined),
  },
]

function set(change: Partial<RequestFilter>): void {
  filter.value = { ...filter.value, ...change }
}
</script>

<template>
  <div class="columns">
    <Panel class="log" title="Requests" :note="pausedLog ? 'Paused' : 'Select one to see its stages'" fill>
      <template #tools>
        <input
          class="field"
          type="search"
          placeholder="Filter"
          aria-label="Filter requests"
          spellcheck="false"
          :value="filter.text"
          @input="set({ text: ($event.target as HTMLInputElement).value })"
        />
        <label
          ><input type="checkbox" :checked="filter.userOnly" @change="set({ userOnly: !filter.userOnly })" />yours
          only</label
        >
        <label
          ><input type="checkbox" :checked="filter.watches" @change="set({ watches: !filter.watches })" />watches</label
        >
        <label
          ><input
            type="checkbox"
            :checked="filter.heartbeats"
            @change="set({ heartbeats: !filter.heartbeats })"
          />heartbeats</label
        >
        <button
          class="icon-button"
          :aria-label="pausedLog ? 'Resume the log' : 'Pause the log'"
          :title="pausedLog ? 'Resume the log' : 'Pause the log'"
          @click="pausedLog = pausedLog ? undefined : view?.recent"
        >
          <component :is="pausedLog ? Play : Pause" :size="14" />
        </button>
      </template>
      <DataTable
        label="Requests"
        :columns="columns"
        :rows="rows"
        :row-key="(row) => row.likeness"
        @choose="(row) => navigation.adjust({ path: [String(row.spanId)] })"
      >
        <template #empty
          ><EmptyState title="No matching requests"
            >The log keeps the newest 500; filters may hide some.
            <template v-if="hasPeers"
              >Each API server logs only its own requests: select another above.</template
            ></EmptyState
          ></template
        >
      </DataTable>
    </Panel>
    <div class="side">
      <section class="tabbed" :aria-label="side">
        <TabRow v-model="side" :tabs="sides" label="Request statistics" />
        <div class="tab-body" tabindex="0">
          <Bars v-if="side === 'Top requests'" :items="topRequests" :most="24" />
          <template v-else-if="side === 'Priority'">
            <PriorityLevels v-if="levels" :levels="levels" />
            <EmptyState v-else title="Disabled"
              >API Priority and Fairness is disabled, so only the max-in-flight limits apply.</EmptyState
            >
          </template>
          <DataTable
            v-else
            label="Admission plugins"
            :columns="admissionColumns"
            :rows="admission"
            :row-key="(row) => `${row.type} ${row.name}`"
          >
            <template #empty
              ><EmptyState title="No admission calls yet"
                >Admission plugins run on write requests.</EmptyState
              ></template
            >
          </DataTable>
        </div>
      </section>
    </div>
  </div>
</template>

<style scoped>
.columns {
  display: grid;
  flex: 1;
  grid-template-columns: minmax(0, 1fr) minmax(296px, 24%);
  gap: var(--space-3);
  min-height: 300px;
}
.side {
  display: flex;
  flex-direction: column;
  gap: var(--space-3);
  min-height: 0;
}
.side > :last-child {
  flex: 1;
}
.tabbed {
  display: flex;
  flex-direction: column;
  min-height: 0;
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
  overflow: hidden;
}
.tab-body {
  flex: 1;
  min-height: 0;
  overflow: auto;
}
.log .field {
  width: 130px;
}
label {
  display: flex;
  align-items: center;
  gap: 5px;
  padding: 0 4px;
  color: var(--text-second);
  white-space: nowrap;
}
input[type='checkbox'] {
  accent-color: var(--accent);
}
/* The paths need the width. */
@container main (max-width: 830px) {
  .columns {
    grid-template-columns: minmax(0, 1fr);
  }
  .side {
    display: none;
  }
}
</style>
