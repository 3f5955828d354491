<script setup lang="ts">
import { computed, ref } from 'vue'
import type { EtcdOperation, EtcdView } from '../../../preload/contract/topics/etcd.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import Panel from '../../shared/design/Panel.vue'
import Sparkline from '../../shared/design/Sparkline.vue'
import VitalRow from '../../shared/design/VitalRow.vue'
import { bytesText, counted, countText } from '../../../main/text/number.ts'
import { durationText } from '../../../main/text/time.ts'
import { withRepeats, type Repeated } from '../now/repeats.ts'
import KeyBrowser from './KeyBrowser.vue'
import { effectOf } from './write-text.ts'

const props = defineProps<{ view: EtcdView }>()
const [routed = '/registry/'] = useNavigation().place.path
const jump = ref(routed.slice(0, routed.lastIndexOf('/') + 1))

const vitals = computed(() => {
  const now = props.view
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
const resultOf = (row: EtcdOperation): string => (row.outcome === 'ok' ? effectOf(row) : row.outcome)
const operations = computed(() => withRepeats(props.view.operations, (row) => [row.key, resultOf(row)]))
const columns: readonly DataColumn<Repeated<EtcdOperation>>[] = [
  { title: 'Rev', text: (row) => String(row.revision), sort: (row) => row.revision, tone: () => 'quiet' },
  { title: 'Key', hint: 'Without /registry/', text: (row) => row.key.replace(/^\/registry\//, ''), grows: true },
  { title: 'Outcome', text: resultOf, tone: (row) => (/fail|error/i.test(row.outcome) ? 'failed' : 'quiet') },
  { title: 'Count', text: (row) => countText(row.times), sort: (row) => row.times, align: 'right' },
]

function follow(operation: EtcdOperation): void {
  if (operation.key.startsWith('/')) jump.value = operation.key.slice(0, operation.key.lastIndexOf('/') + 1)
}
</script>

<template>
  <VitalRow :vitals="vitals" />
  <div class="columns">
    <KeyBrowser v-model:prefix="jump" :revision="view.revision" :opened="routed.endsWith('/') ? undefined : routed" />
    <div class="side">
      <Panel title="Newest operations" fill>
        <DataTable
          label="Operations"
          :columns="columns"
          :rows="operations"
          :row-key="(row) => row.likeness"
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

<style scoped>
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
