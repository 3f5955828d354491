<script setup lang="ts">
import { computed } from 'vue'
import type { Node, NodeSpec } from '../../../main/api/generated/types.ts'
import type { Health } from '../../../main/api/kinds/kind.ts'
import type { MachineView } from '../../../preload/contract/observe.ts'
import { referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import { buildCommand } from '../../../main/text/build-command.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import ResourceTable from './ResourceTable.vue'

/** Every node, and the facts and resources of the chosen one. */
const props = defineProps<{ chosen?: string }>()
const cluster = useCluster()
const lab = useLab()
const navigation = useNavigation()
const terminals = useTerminals()

interface Row {
  readonly name: string
  readonly machine?: MachineView
  readonly node?: ApiObject
}
/** The lab's machines, except the cloud provider's, plus Nodes that have no machine. */
const rows = computed(() => {
  const byName = new Map<string, Row>()
  for (const machine of lab.machines)
    if (!machine.processes.some(({ name }) => name === 'cloud-provider'))
      byName.set(machine.name, { name: machine.name, machine })
  for (const node of cluster.nodes) {
    const { name } = node.metadata
    byName.set(name, { ...byName.get(name), name, node })
  }
  return [...byName.values()]
})
const row = computed(() => rows.value.find(({ name }) => name === props.chosen) ?? rows.value[0])
const podsOf = ({ name }: Row): readonly ApiObject[] => cluster.podsByNode.get(name) ?? []

function healthOf({ machine, node }: Row): Health {
  if (machine?.poweredOn === false) return { mark: 'failed', sentence: 'The machine is powered off' }
  return node ? cluster.health(node) : { mark: 'pending', sentence: 'Its kubelet has not registered a node yet' }
}

const columns: readonly DataColumn<Row>[] = [
  { title: 'Node', text: ({ name }) => name, mark: (each) => healthOf(each).mark, grows: true },
  {
    title: 'Scheduling',
    hint: 'New pods are not scheduled on a cordoned node',
    text: ({ node }) => (!node ? '' : (node.spec as NodeSpec | undefined)?.unschedulable ? 'cordoned' : 'enabled'),
  },
  { title: 'Pods', text: (each) => String(podsOf(each).length), sort: (each) => podsOf(each).length, align: 'right' },
]
const facts = computed(() => {
  if (!row.value?.node) return ''
  const { spec, status } = row.value.node as Partial<Node>
  const taints = spec?.taints?.map(({ key, effect }) => `${key}:${effect}`).join(', ') || 'none'
  return `kubelet ${status?.nodeInfo?.kubeletVersion ?? '–'}, up to ${status?.allocatable?.['pods'] ?? 0} pods. Taints: ${taints}.`
})
const { value: use } = useLatest('observe.use', () => row.value && { machine: row.value.name })
const usage = computed(() => ({ cpu: use.value?.nodes[0]?.cpuMillis, memory: use.value?.nodes[0]?.memoryBytes }))
</script>

<template>
  <EmptyState v-if="!row" title="No nodes yet">A node appears when its kubelet registers it.</EmptyState>
  <div v-else class="nodes">
    <Panel title="Nodes" :note="`${cluster.readyNodes} of ${rows.length} Ready`" fill>
      <DataTable
        label="Nodes"
        :columns="columns"
        :rows="rows"
        :row-key="({ name }) => name"
        :chosen="row.name"
        @choose="({ name }) => navigation.adjust({ on: name, path: [], tab: 'nodes' })"
      />
    </Panel>
    <Panel :title="row.name">
      <template #tools>
        <button v-if="row.node" class="button" @click="navigation.selectObject(referenceTo(row.node))">
          Inspect node
        </button>
        <button
          v-if="row.machine"
          class="button"
          :title="buildCommand('ssh', [row.name])"
          @click="terminals.openAndFocus({ kind: 'node', machine: row.name })"
        >
          Log in
        </button>
      </template>
      <div class="facts">
        <p class="second selectable">
          {{ healthOf(row).sentence }}. {{ row.machine ? `Address ${row.machine.address}.` : '' }} {{ facts }}
        </p>
        <ResourceTable v-if="row.node" :node="row.node" :pods="podsOf(row)" :usage="usage" />
      </div>
    </Panel>
  </div>
</template>

<style scoped>
.nodes {
  display: grid;
  flex: 1;
  grid-template: minmax(0, 1fr) / 1fr 1fr;
  gap: var(--space-3);
  min-height: 220px;
}
.facts {
  display: grid;
  gap: var(--space-3);
  padding: var(--space-3);
  overflow-wrap: anywhere;
}
</style>
