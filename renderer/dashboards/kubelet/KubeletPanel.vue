<script setup lang="ts">
import { computed } from 'vue'
import { countText } from '../../../main/text/number.ts'
import { clockText } from '../../../main/text/time.ts'
import type { KubeletPod, ProbeView, WorkerView } from '../../../preload/contract/topics/node.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import NotRunning from '../../shared/components/NotRunning.vue'
import Panel from '../../shared/design/Panel.vue'
import type { InstanceChoice } from '../frame/use-instance.ts'
import { noteText, perNodeText, withNodeColumn, type OnNode } from '../node/node-tables.ts'
import { useNodeTopics } from '../node/use-node-topics.ts'
import { containersText, podMark } from './node-views.ts'

/** The kubelet's pod workers and probes. */
const props = defineProps<{ instance: InstanceChoice }>()
const lab = useLab()
const navigation = useNavigation()
const pods = useNodeTopics(props.instance, 'pods')
const workerTopics = useNodeTopics(props.instance, 'workers')
const probeTopics = useNodeTopics(props.instance, 'probes')

interface Row {
  readonly node: string
  readonly pod: KubeletPod
  readonly worker: WorkerView | undefined
}
/** Among all nodes, the pods that have restarted come first. */
const rows = computed<readonly Row[]>(() => {
  const workers = new Map(workerTopics.views.flatMap(({ value }) => value).map((worker) => [worker.uid, worker]))
  const all = pods.views.flatMap(({ node, value }) => value.map((pod) => ({ node, pod, worker: workers.get(pod.uid) })))
  return props.instance.isAll ? all.sort((a, b) => Number(!a.pod.restarts) - Number(!b.pod.restarts)) : all
})
const probes = computed(() =>
  probeTopics.views.flatMap(({ node, value }) => value.map((probe) => ({ ...probe, node }))),
)
const note = computed(() => {
  if (!props.instance.isAll) return 'One per pod; it starts and stops the containers'
  const counts = perNodeText(pods.views, ({ value }) => value.reduce((sum, pod) => sum + (pod.restarts?.count ?? 0), 0))
  return noteText(pods.gap, `Restarts: ${counts}`)
})

function restartText({ pod: { restarts } }: Row): string {
  if (!restarts) return 'none'
  return restarts.lastAt === undefined
    ? countText(restarts.count)
    : `${countText(restarts.count)}, last ${clockText(restarts.lastAt)}`
}

const ofOneNode: readonly DataColumn<Row>[] = [
  { title: 'Pod', text: ({ pod }) => `${pod.namespace}/${pod.name}`, mark: ({ pod }) => podMark(pod), grows: true },
  { title: 'Worker', text: ({ pod }) => pod.state, tone: () => 'quiet' },
  { title: 'Phase', text: ({ pod }) => pod.phase },
  { title: 'Containers', text: ({ pod }) => containersText(pod.containers) },
  { title: 'IP', text: ({ pod }) => pod.podIP, whole: true },
  {
    title: 'Syncs',
    text: ({ worker }) => String(worker?.syncs ?? ''),
    sort: ({ worker }) => worker?.syncs ?? 0,
    align: 'right',
  },
  { title: 'Last error', text: ({ worker }) => worker?.lastError ?? '', tone: () => 'failed' },
]
const restartColumn: DataColumn<Row> = {
  title: 'Restarts',
  text: restartText,
  sort: ({ pod }) => pod.restarts?.count ?? 0,
  whole: true,
}
const ofAllNodes = withNodeColumn(ofOneNode.toSpliced(1, 0, restartColumn), true, ['Worker', 'Phase', 'IP', 'Syncs'])
const probeColumns: readonly DataColumn<OnNode<ProbeView>>[] = [
  {
    title: 'Pod',
    text: (probe) => probe.pod,
    mark: (probe) => (probe.result === 'success' ? 'running' : probe.result === 'failure' ? 'failed' : 'pending'),
    grows: true,
  },
  { title: 'Container', text: (probe) => probe.container },
  { title: 'Probe', text: (probe) => probe.type },
  { title: 'Result', text: (probe) => probe.result },
  { title: 'Message', text: (probe) => probe.lastOutput, tone: () => 'quiet' },
]
</script>

<template>
  <NotRunning
    v-if="pods.views.length === 0"
    name="kubelet"
    :running="lab.process(instance.processId ?? '') !== undefined"
    :state="pods.state"
  />
  <template v-else>
    <Panel title="Pod workers" :note="note" fill class="grow">
      <DataTable
        label="Pod workers"
        :columns="instance.isAll ? ofAllNodes : ofOneNode"
        :rows="rows"
        :object-of="({ pod }) => ({ group: '', kind: 'Pod', namespace: pod.namespace, name: pod.name })"
        :row-key="({ pod }) => pod.uid"
        @choose="
          ({ pod }) => navigation.selectObject({ group: '', kind: 'Pod', namespace: pod.namespace, name: pod.name })
        "
      >
        <template #empty
          ><EmptyState title="No pods here"
            >The kubelet runs the pods that the scheduler binds to this node.</EmptyState
          ></template
        >
      </DataTable>
    </Panel>
    <Panel v-if="probes.length" title="Probes" fill class="probes">
      <DataTable
        label="Probes"
        :columns="withNodeColumn(probeColumns, instance.isAll)"
        :rows="probes"
        :row-key="(probe) => `${probe.node} ${probe.pod} ${probe.container} ${probe.type}`"
      />
    </Panel>
  </template>
</template>

<style scoped>
.grow {
  flex: 2;
  min-height: 240px;
}
.probes {
  flex: 1;
  min-height: 180px;
}
</style>
