<script setup lang="ts">
import { computed } from 'vue'
import type { CallRecord, CriContainer, CriView } from '../../../preload/contract/topics/node.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import Panel from '../../shared/design/Panel.vue'
import { bytesText, countText, counted } from '../../../main/text/number.ts'
import { clockText, durationText } from '../../../main/text/time.ts'
import { containerMark } from './runtime-story.ts'

/** The table of the runtime's containers, or of the calls that it received. */
const props = defineProps<{ view: CriView; table: 'containers' | 'calls' }>()
const navigation = useNavigation()

interface ContainerRow extends CriContainer {
  readonly pod: string
  readonly ip: string
}
const rows = computed<readonly ContainerRow[]>(() => {
  const sandboxes = new Map(props.view.sandboxes.map((sandbox) => [sandbox.id, sandbox]))
  return props.view.containers.map((container) => ({
    ...container,
    pod: sandboxes.get(container.sandboxId)?.pod ?? '',
    ip: sandboxes.get(container.sandboxId)?.ips.join(', ') ?? '',
  }))
})
const containerColumns: readonly DataColumn<ContainerRow>[] = [
  {
    title: 'Container',
    text: (row) => row.name,
    mark: containerMark,
  },
  { title: 'Pod', text: (row) => row.pod, grows: true },
  { title: 'Attempt', text: (row) => String(row.attempt), sort: (row) => row.attempt, align: 'right' },
  { title: 'Image', text: (row) => row.image, tone: () => 'quiet' },
  {
    title: 'State',
    text: (row) => (row.state === 'exited' ? `${row.reason || 'exited'} (${row.exitCode})` : row.state),
  },
  { title: 'CPU', text: (row) => durationText(row.cpuMs), sort: (row) => row.cpuMs, align: 'right' },
  {
    title: 'Memory',
    text: (row) => bytesText(row.memoryBytes ?? 0),
    sort: (row) => row.memoryBytes ?? 0,
    align: 'right',
  },
]
interface CallRow extends CallRecord {
  readonly key: string
  readonly count: number
}
const callColumns: readonly DataColumn<CallRow>[] = [
  { title: 'Time', hint: 'Of the last one', text: (row) => clockText(row.time, 3), tone: () => 'quiet' },
  { title: 'Count', text: (row) => countText(row.count), sort: (row) => row.count, align: 'right' },
  { title: 'Call', text: (row) => row.method, tone: (row) => (row.error ? 'failed' : undefined) },
  {
    title: 'Target',
    text: (row) => row.error ?? row.about,
    grows: true,
    tone: (row) => (row.error ? 'failed' : undefined),
  },
  { title: 'Duration', text: (row) => durationText(row.durationMs), sort: (row) => row.durationMs, align: 'right' },
]
/** Newest first. Probes and retries repeat a call, which is then one row. */
const calls = computed(() => {
  const byKey = new Map<string, CallRow>()
  for (const call of props.view.calls.toReversed()) {
    const key = [call.method, call.pod, call.about, call.client, call.error].join('\n')
    const newer = byKey.get(key)
    byKey.set(key, { ...(newer ?? call), key, count: (newer?.count ?? 0) + 1 })
  }
  return [...byKey.values()]
})

function openPod(row: ContainerRow): void {
  const [namespace = '', name = ''] = row.pod.split('/')
  if (name) navigation.selectObject({ group: '', kind: 'Pod', namespace, name })
}
</script>

<template>
  <Panel
    v-if="table === 'containers'"
    title="Containers"
    :note="`${counted(view.sandboxes.length, 'sandbox', 'sandboxes')} · ${view.identity}`"
    fill
    class="grow"
  >
    <DataTable
      label="Containers"
      :columns="containerColumns"
      :rows="rows"
      :row-key="(row) => row.id"
      @choose="openPod"
    />
  </Panel>
  <Panel v-else class="grow" title="CRI calls" :note="`${countText(view.total)} total, ${view.failed} failed`" fill
    ><DataTable label="CRI calls" :columns="callColumns" :rows="calls" :row-key="(row) => row.key"
  /></Panel>
</template>

<style scoped>
.grow {
  flex: 1;
  min-height: 150px;
}
</style>
