<script setup lang="ts">
import { computed } from 'vue'
import type { KubeletPod, ProbeView, WorkerView } from '../../../preload/contract/topics/node.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import NotRunning from '../../shared/components/NotRunning.vue'
import Panel from '../../shared/design/Panel.vue'
import { podMark, stateText } from './node-views.ts'

/** The kubelet's pod workers and probes. */
const props = defineProps<{ machine: string }>()
const lab = useLab()
const navigation = useNavigation()
const id = computed(() => `kubelet@${props.machine}`)
const podsTopic = useTopic(() => id.value, 'pods')
const workersTopic = useTopic(() => id.value, 'workers')
const probesTopic = useTopic(() => id.value, 'probes')

interface Row {
  readonly pod: KubeletPod
  readonly worker: WorkerView | undefined
}
const rows = computed<readonly Row[]>(() => {
  const workers = new Map((workersTopic.value.value ?? []).map((worker) => [worker.uid, worker]))
  return (podsTopic.value.value ?? []).map((pod) => ({ pod, worker: workers.get(pod.uid) }))
})
const probes = computed(() => probesTopic.value.value ?? [])

const columns: readonly DataColumn<Row>[] = [
  { title: 'Pod', text: ({ pod }) => `${pod.namespace}/${pod.name}`, mark: ({ pod }) => podMark(pod), grows: true },
  { title: 'Worker', text: ({ pod }) => pod.state, tone: () => 'quiet' },
  { title: 'Phase', text: ({ pod }) => pod.phase },
  { title: 'Containers', text: ({ pod }) => pod.containers.map((container) => stateText(container)).join(', ') },
  { title: 'IP', text: ({ pod }) => pod.podIP, whole: true },
  {
    title: 'Syncs',
    text: ({ worker }) => String(worker?.syncs ?? ''),
    sort: ({ worker }) => worker?.syncs ?? 0,
    align: 'right',
  },
  { title: 'Last error', text: ({ worker }) => worker?.lastError ?? '', tone: () => 'failed' },
]
const probeColumns: readonly DataColumn<ProbeView>[] = [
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
    v-if="!podsTopic.value.value"
    name="kubelet"
    :running="lab.process(id) !== undefined"
    :state="podsTopic.state.value"
  />
  <template v-else>
    <Panel title="Pod workers" note="One per pod; it starts and stops the containers" fill class="grow">
      <DataTable
        label="Pod workers"
        :columns="columns"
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
        :columns="probeColumns"
        :rows="probes"
        :row-key="(probe) => `${probe.pod} ${probe.container} ${probe.type}`"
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
