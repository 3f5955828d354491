<script setup lang="ts">
import { computed } from 'vue'
import type { CallRecord, CriContainer } from '../../../preload/contract/topics/node.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import NotRunning from '../../shared/components/NotRunning.vue'
import Panel from '../../shared/design/Panel.vue'
import { bytesText, countText, counted } from '../../shared/format/number.ts'
import { clockText, durationText } from '../../shared/format/time.ts'
import ImagesPanel from './ImagesPanel.vue'

/** The container runtime: sandboxes with their containers, images, and the calls that the kubelet made. */
const props = defineProps<{ machine: string }>()
const lab = useLab()
const navigation = useNavigation()
const id = computed(() => lab.runtimeOf(props.machine)?.id ?? '')
const topic = useTopic(() => id.value, 'cri')
const view = computed(() => topic.value.value)

interface ContainerRow extends CriContainer {
  readonly pod: string
  readonly ip: string
}
const rows = computed<readonly ContainerRow[]>(() => {
  const sandboxes = new Map((view.value?.sandboxes ?? []).map((sandbox) => [sandbox.id, sandbox]))
  return (view.value?.containers ?? []).map((container) => ({
    ...container,
    pod: sandboxes.get(container.sandboxId)?.pod ?? '',
    ip: sandboxes.get(container.sandboxId)?.ips.join(', ') ?? '',
  }))
})
const containerColumns: readonly DataColumn<ContainerRow>[] = [
  {
    title: 'Container',
    text: (row) => row.name,
    mark: (row) =>
      row.state === 'running'
        ? 'running'
        : row.state === 'created'
          ? 'pending'
          : row.exitCode === 0
            ? 'completed'
            : 'failed',
  },
  { title: 'Pod', text: (row) => row.pod, grows: true },
  { title: 'Attempt', text: (row) => String(row.attempt), sort: (row) => row.attempt, align: 'right' },
  { title: 'Image', text: (row) => row.image, tone: () => 'quiet' },
  {
    title: 'State',
    text: (row) => (row.state === 'exited' ? `${row.reason || 'exited'} (${row.exitCode})` : row.state),
  },
  { title: 'CPU', text: (row) => durationText(row.cpuMs), sort: (row) => row.cpuMs, align: 'right' },
  { title: 'Memory', text: (row) => bytesText(row.memoryBytes), sort: (row) => row.memoryBytes, align: 'right' },
]
const callColumns: readonly DataColumn<CallRecord & { readonly key: string }>[] = [
  { title: 'Time', text: (row) => clockText(row.time, 3), tone: () => 'quiet' },
  { title: 'Call', text: (row) => row.method, tone: (row) => (row.error ? 'failed' : undefined) },
  {
    title: 'Target',
    text: (row) => row.error ?? row.about,
    grows: true,
    tone: (row) => (row.error ? 'failed' : undefined),
  },
  { title: 'Duration', text: (row) => durationText(row.durationMs), sort: (row) => row.durationMs, align: 'right' },
]
const calls = computed(() =>
  (view.value?.calls ?? []).map((call, index) => ({ ...call, key: `${call.time} ${index} ${call.method}` })).reverse(),
)

function openPod(row: ContainerRow): void {
  const [namespace = '', name = ''] = row.pod.split('/')
  if (name) navigation.selectObject({ group: '', kind: 'Pod', namespace, name })
}
</script>

<template>
  <NotRunning v-if="!view" name="The container runtime" :running="id !== ''" :state="topic.state.value" />
  <template v-else>
    <Panel
      title="Containers"
      :note="`${counted(view.sandboxes.length, 'sandbox', 'sandboxes')} · ${view.identity}`"
      fill
      class="grow"
    >
      <template #tools><button class="button" @click="navigation.selectProcess(id)">Inspect process</button></template>
      <DataTable
        label="Containers"
        :columns="containerColumns"
        :rows="rows"
        :row-key="(row) => row.id"
        @choose="openPod"
      />
    </Panel>
    <div class="pair">
      <Panel title="CRI calls" :note="`${countText(view.total)} total, ${view.failed} failed`" fill
        ><DataTable label="CRI calls" :columns="callColumns" :rows="calls" :row-key="(row) => row.key"
      /></Panel>
      <ImagesPanel :images="view.images" />
    </div>
  </template>
</template>

<style scoped>
.grow {
  flex: 1;
  min-height: 150px;
}
.pair {
  display: grid;
  flex: 1;
  grid-template-columns: minmax(0, 5fr) minmax(0, 4fr);
  gap: var(--space-3);
  min-height: 150px;
}
</style>
