<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { EtcdOperation } from '../../../preload/contract/topics/etcd.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import Dashboard from '../../shared/design/Dashboard.vue'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import InstancePicker from '../../shared/design/InstancePicker.vue'
import NotRunning from '../../shared/components/NotRunning.vue'
import Panel from '../../shared/design/Panel.vue'
import Sparkline from '../../shared/design/Sparkline.vue'
import VitalRow from '../../shared/design/VitalRow.vue'
import { bytesText, counted, countText } from '../../shared/format/number.ts'
import { clockText, durationText } from '../../shared/format/time.ts'
import KeyBrowser from './KeyBrowser.vue'
import { useMemberViews } from './member-views.ts'
import { leaderOf, memberColumns } from './members.ts'
import RaftPanel from './RaftPanel.vue'
import EtcdOverview from './EtcdOverview.vue'

const lab = useLab()
const navigation = useNavigation()
const id = ref<string>()
const instances = computed(() => lab.named('etcd'))
const topic = useTopic(() => id.value, 'etcd')
const view = computed(() => topic.value.value)
const jump = ref('/registry/')
const { views, roster } = useMemberViews()
const members = computed(() => memberColumns(lab.machines, views.value, roster.value))
const leader = computed(() => leaderOf(views.value.values()))
const sections = ['Raft', 'Keys'] as const
const section = ref<(typeof sections)[number]>('Keys')
watch(
  () => members.value.length > 1,
  () => (section.value = 'Raft'),
  { once: true },
)

const sentence = computed(() => {
  const voters = roster.value.filter(({ isLearner }) => !isLearner).length
  if (voters === 0) return ''
  const quorum =
    voters === 1 ? 'It is the only voting member.' : `Quorum is ${Math.floor(voters / 2) + 1} of ${voters} members.`
  if (leader.value) return `${leader.value.name} is the leader in term ${leader.value.raftTerm}. ${quorum}`
  return `No leader: writes fail, and running pods keep serving. ${voters > 1 ? quorum : ''}`
})

const vitals = computed(() => {
  const now = view.value
  if (!now) return []
  return [
    {
      label: 'Revision',
      value: countText(now.revision),
      hint: 'Increases with every change; an object’s resourceVersion is the revision that wrote it',
    },
    {
      label: 'Compacted to',
      value: now.compactRevision < 0 ? '–' : countText(now.compactRevision),
      hint: 'Older revisions can no longer be read or watched',
    },
    { label: 'Keys', value: countText(now.keys) },
    {
      label: 'Database',
      value: bytesText(now.dbSizeBytes),
      hint: `${bytesText(now.dbSizeInUseBytes)} in use, quota ${bytesText(now.quotaBytes)}`,
      alarm: now.alarms.length > 0,
    },
    {
      label: 'Watchers',
      value: now.watchers.synced + now.watchers.unsynced,
      hint: `${now.watchers.synced} synced, ${now.watchers.unsynced} catching up`,
    },
    { label: 'Leases', value: now.leases.count },
    {
      label: 'Mean fsync',
      value: durationText(now.wal.fsyncMeanMs),
      hint: `${countText(now.wal.fsyncs)} fsyncs of the write-ahead log`,
    },
  ]
})
const columns: readonly DataColumn<EtcdOperation>[] = [
  { title: 'Time', text: (row) => clockText(row.time), tone: () => 'quiet' },
  { title: 'Op', text: (row) => row.type },
  { title: 'Key', text: (row) => row.key, grows: true },
  { title: 'Rev', text: (row) => String(row.revision), sort: (row) => row.revision, align: 'right' },
  {
    title: 'Outcome',
    text: (row) => row.outcome,
    tone: (row) => (/fail|error/i.test(row.outcome) ? 'failed' : 'quiet'),
  },
]

function follow(operation: EtcdOperation): void {
  if (operation.key.startsWith('/')) jump.value = operation.key.slice(0, operation.key.lastIndexOf('/') + 1)
}
</script>

<template>
  <Dashboard title="etcd" :sentence="sentence">
    <template #badge
      ><span v-if="view" class="third fact badge">{{ view.version }}</span></template
    >
    <template #tools>
      <button
        v-for="name in sections"
        :key="name"
        class="button"
        :aria-pressed="section === name"
        @click="section = name"
      >
        {{ name }}
      </button>
      <InstancePicker v-model="id" :instances="instances" label="etcd member" />
      <button v-if="id" class="button" @click="navigation.selectProcess(id)">Inspect process</button>
    </template>
    <EtcdOverview v-if="view && section === 'Keys'" :process-id="id" :view="view" />
    <RaftPanel v-if="section === 'Raft' && members.length > 0" :members="members" :leader="leader" />
    <NotRunning v-else-if="!view" name="etcd" :running="instances.length > 0" :state="topic.state.value" />
    <template v-else>
      <VitalRow :vitals="vitals" />
      <div class="columns">
        <KeyBrowser v-model:prefix="jump" :revision="view.revision" />
        <div class="side">
          <Panel title="Newest operations" fill>
            <DataTable
              label="Operations"
              :columns="columns"
              :rows="view.operations"
              :row-key="(row) => `${row.time} ${row.revision} ${row.type} ${row.key}`"
              @choose="follow"
            />
          </Panel>
          <Panel
            title="Write-ahead log"
            :note="`${counted(view.wal.segments, 'segment')}, ${bytesText(view.wal.bytes)}; ${counted(view.snapshot.taken, 'snapshot')}`"
          >
            <div class="wal">
              <div class="graph">
                <Sparkline :values="[...view.wal.fsyncNewestMs, 0]" colour="var(--traffic-storage)" />
              </div>
              <p class="third">
                the last {{ view.wal.fsyncNewestMs.length }} fsyncs, {{ bytesText(view.wal.bytesWritten) }} written
              </p>
            </div>
          </Panel>
        </div>
      </div>
    </template>
    <EtcdOverview v-if="view && section === 'Raft'" :process-id="id" :view="view" />
  </Dashboard>
</template>

<style scoped>
.badge {
  font-size: var(--size-2);
  font-weight: 400;
}
[aria-pressed='true'] {
  border-color: var(--accent);
  background: var(--accent-quiet);
}
.columns {
  display: grid;
  flex: 1;
  grid-template-columns: repeat(auto-fit, minmax(380px, 1fr));
  gap: var(--space-3);
  min-height: 280px;
}
.side {
  display: flex;
  flex-direction: column;
  gap: var(--space-3);
  min-height: 240px;
}
.side > :first-child {
  flex: 1;
}
.wal {
  padding: var(--space-2) var(--space-3);
  font-size: var(--size-1);
}
.graph {
  height: 34px;
}
/* The columns are stacked, and the view scrolls. */
@container main (max-width: 815px) {
  .columns {
    flex: none;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: 300px;
  }
}
</style>
