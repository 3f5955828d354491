<script setup lang="ts">
import { Database, HardDrive, Inbox, Radio, Vote } from '@lucide/vue'
import { computed } from 'vue'
import type { EtcdView } from '../../../preload/contract/topics/etcd.ts'
import { counted, countText } from '../../shared/format/number.ts'
import type { FlowStep } from '../charts/flow.ts'
import OverviewPanel from '../charts/OverviewPanel.vue'
import type { Chart } from '../charts/series.ts'
import { useMetrics } from '../charts/use-samples.ts'

const props = defineProps<{ processId: string | undefined; view: EtcdView }>()
const samples = useMetrics(() => props.processId)
const steps = computed<FlowStep[]>(() => [
  { title: 'Propose', icon: Inbox, text: 'The leader orders each write', value: `term ${props.view.raftTerm}` },
  {
    title: 'Write-ahead log',
    icon: HardDrive,
    text: 'Members flush it to disk',
    value: counted(props.view.wal.fsyncs, 'fsync'),
  },
  {
    title: 'Commit',
    icon: Vote,
    text: 'A quorum has stored it',
    value: `index ${countText(props.view.committedIndex)}`,
  },
  {
    title: 'Apply',
    icon: Database,
    text: 'The key gets a new revision',
    value: `revision ${countText(props.view.revision)}`,
  },
  {
    title: 'Watch',
    icon: Radio,
    text: 'API servers receive the change',
    value: counted(props.view.watchers.synced + props.view.watchers.unsynced, 'watcher'),
  },
])
const charts: readonly Chart[] = [
  {
    title: 'Writes per second',
    series: [
      { label: 'revisions', key: 'revision', rate: true },
      { label: 'fsyncs', key: 'fsyncs', rate: true },
    ],
  },
  {
    title: 'Database',
    bytes: true,
    series: [
      { label: 'size', key: 'dbSizeBytes' },
      { label: 'in use', key: 'dbSizeInUseBytes' },
    ],
  },
  { title: 'Keys', series: [{ label: 'stored', key: 'keys' }] },
]
</script>

<template>
  <OverviewPanel :steps="steps" :charts="charts" :samples="samples" />
</template>
