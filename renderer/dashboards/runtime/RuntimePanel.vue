<script setup lang="ts">
import { computed } from 'vue'
import type { CallRecord, CriContainer } from '../../../preload/contract/topics/node.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import Panel from '../../shared/design/Panel.vue'
import { bytesText, countText, counted } from '../../../main/text/number.ts'
import { clockText, durationText } from '../../../main/text/time.ts'
import type { InstanceChoice } from '../frame/use-instance.ts'
import { noteText, perNodeText, withNodeColumn, type OnNode } from '../node/node-tables.ts'
import { useNodeTopics } from '../node/use-node-topics.ts'
import { withRepeats, type Repeated } from '../now/repeats.ts'
import { containerMark, imageLabels } from './runtime-story.ts'

/** The table of the runtime's containers, or of the calls that it received. */
const props = defineProps<{ instance: InstanceChoice; table: 'containers' | 'calls' }>()
const navigation = useNavigation()
const topics = useNodeTopics(props.instance, 'cri')

interface ContainerRow extends OnNode<CriContainer> {
  readonly pod: string
  readonly ip: string
}
const rows = computed<readonly ContainerRow[]>(() => {
  const all = topics.views.flatMap(({ node, value }) => {
    const sandboxes = new Map(value.sandboxes.map((sandbox) => [sandbox.id, sandbox]))
    return value.containers.map((container) => ({
      ...container,
      node,
      pod: sandboxes.get(container.sandboxId)?.pod ?? '',
      ip: sandboxes.get(container.sandboxId)?.ips.join(', ') ?? '',
    }))
  })
  // A narrow column would keep an image's registry, and cut its name. The tab Images has the whole name.
  const labels = imageLabels(all.map(({ image }) => image))
  return all.map((row, index) => ({ ...row, image: labels[index]! }))
})
const containersNote = computed(() => {
  const { sandboxes, identity } = topics.views[0]!.value
  if (!props.instance.isAll) return `${counted(sandboxes.length, 'sandbox', 'sandboxes')} · ${identity}`
  const counts = perNodeText(
    topics.views,
    ({ value }) => value.containers.filter(({ state }) => state === 'running').length,
  )
  return noteText(topics.gap, `Running: ${counts}`)
})
const callsNote = computed(() => {
  const sum = (field: 'total' | 'failed'): string =>
    countText(topics.views.reduce((all, { value }) => all + value[field], 0))
  return noteText(topics.gap, `${sum('total')} total, ${sum('failed')} failed`)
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
type CallRow = Repeated<OnNode<CallRecord>>
const callColumns: readonly DataColumn<CallRow>[] = [
  { title: 'Time', hint: 'Of the last one', text: (row) => clockText(row.time, 3), tone: () => 'quiet' },
  { title: 'Count', text: (row) => countText(row.times), sort: (row) => row.times, align: 'right' },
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
  const all = topics.views.flatMap(({ node, value }) => value.calls.map((call) => ({ ...call, node })))
  all.reverse().sort((a, b) => b.time - a.time)
  return withRepeats(all, ({ node, method, pod, about, client, error }) => [node, method, pod, about, client, error])
})

function openPod(row: ContainerRow): void {
  const [namespace = '', name = ''] = row.pod.split('/')
  if (name) navigation.selectObject({ group: '', kind: 'Pod', namespace, name })
}
</script>

<template>
  <template v-if="topics.views.length > 0">
    <Panel v-if="table === 'containers'" title="Containers" :note="containersNote" fill class="grow">
      <DataTable
        label="Containers"
        :columns="withNodeColumn(containerColumns, instance.isAll, ['Attempt', 'Image'])"
        :rows="rows"
        :row-key="(row) => row.id"
        @choose="openPod"
      />
    </Panel>
    <Panel v-else class="grow" title="CRI calls" :note="callsNote" fill>
      <DataTable
        label="CRI calls"
        :columns="withNodeColumn(callColumns, instance.isAll)"
        :rows="calls"
        :row-key="(row) => row.likeness"
      />
    </Panel>
  </template>
</template>

<style scoped>
.grow {
  flex: 1;
  min-height: 150px;
}
</style>
