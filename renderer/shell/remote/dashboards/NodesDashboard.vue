<script setup lang="ts">
import { computed } from 'vue'
import { bytesOf, cpuMillis } from '../../../../main/api/machinery/quantity.ts'
import { useCore, usePath } from '../../../shared/api/collection.ts'
import { identityOf, referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { useCluster } from '../../../shared/stores/cluster.ts'
import { useLab } from '../../../shared/stores/lab.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import { useTime } from '../../../shared/stores/time.ts'
import CommandHint from '../../../shared/components/CommandHint.vue'
import Dashboard from '../../../shared/design/Dashboard.vue'
import type { DataColumn } from '../../../shared/design/data-table.ts'
import DataTable from '../../../shared/design/DataTable.vue'
import EmptyState from '../../../shared/design/EmptyState.vue'
import Panel from '../../../shared/design/Panel.vue'
import type { Stored } from '../../../../main/explain/diagnosis/snapshot.ts'
import { ageSince } from '../../../../main/text/time.ts'
import { cpuText, memoryText } from '../../../shared/format/resources.ts'
import { allocatedBy } from '../../../dashboards/kubelet/resources.ts'
import { usePoll } from './use-poll.ts'

type Node = Stored<'Node'>
type Amounts = Readonly<Record<string, string>>

const [lab, cluster, navigation, time] = [useLab(), useCluster(), useNavigation(), useTime()]
const { items, state, error } = useCore('nodes')
const nodes = computed(() => items.value as readonly Node[])
const byName = <T extends ApiObject>(objects: readonly T[]): Map<string, T> =>
  new Map(objects.map((each) => [each.metadata.name, each]))
const leaseList = usePath(() => '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases')
const leases = computed(() => byName(leaseList.items.value as readonly Stored<'Lease'>[]))
const { value: usage, problem } = usePoll('/apis/metrics.k8s.io/v1beta1/nodes', (body) =>
  byName((JSON.parse(body) as { items: (ApiObject & { usage: Amounts })[] }).items),
)
const podsOn = ({ metadata }: Node): readonly ApiObject[] => cluster.podsByNode.get(metadata.name) ?? []
const renewal = ({ metadata }: Node): string => leases.value.get(metadata.name)?.spec?.renewTime ?? ''

const resources = [
  { name: 'cpu', title: 'CPU', parse: cpuMillis, format: cpuText },
  { name: 'memory', title: 'Memory', parse: bytesOf, format: memoryText },
]
function amountColumns(suffix: string, read: (node: Node) => Amounts | undefined): DataColumn<Node>[] {
  return resources.map(({ name, title, parse, format }) => {
    const amount = (node: Node): number => parse(read(node)?.[name])
    const share = (node: Node): number => amount(node) / (parse(node.status?.allocatable?.[name]) || Infinity)
    const text = (node: Node): string =>
      read(node) ? `${format(amount(node))} (${Math.round(share(node) * 100)}%)` : '–'
    return { title: `${title} ${suffix}`, hint: 'With its share of allocatable', text, sort: share, align: 'right' }
  })
}
const columns = computed((): DataColumn<Node>[] => [
  { title: 'Node', text: ({ metadata }) => metadata.name, mark: (node) => cluster.health(node).mark, grows: true },
  { title: 'Kubelet', text: ({ status }) => status?.nodeInfo?.kubeletVersion || '–' },
  {
    title: 'Heartbeat',
    hint: "Time since the node's Lease was renewed",
    text: (node) => (renewal(node) ? ageSince(renewal(node), time.now) : '–'),
    sort: renewal,
  },
  // Omits the totals when only one namespace is listed, because they would be incomplete.
  ...(lab.scope || cluster.pods.length === 0
    ? []
    : [
        { title: 'Pods', text: (node: Node) => String(podsOn(node).length), align: 'right' as const },
        ...amountColumns('requests', (node) => allocatedBy(podsOn(node)).requests),
      ]),
  ...(usage.value ? amountColumns('usage', ({ metadata }) => usage.value?.get(metadata.name)?.usage) : []),
])
</script>

<template>
  <Dashboard
    title="Nodes"
    sentence="Status, heartbeats and resources. Select a node for its conditions, pods and events."
  >
    <template v-if="nodes.length">
      <Panel title="Nodes" :note="`${cluster.readyNodes} of ${nodes.length} Ready`" fill class="nodes">
        <DataTable
          label="Nodes"
          :columns="columns"
          :rows="nodes"
          :row-key="identityOf"
          @choose="navigation.selectObject(referenceTo($event))"
        />
      </Panel>
      <p v-if="problem" class="second">No usage from metrics-server. {{ problem }}</p>
    </template>
    <EmptyState v-else-if="error" title="Nodes could not be read">{{ error.message }}</EmptyState>
    <EmptyState v-else-if="state === 'loading'" title="Reading nodes" busy />
    <EmptyState v-else title="The cluster has no nodes" />
    <CommandHint command="kubectl get nodes -o wide" />
  </Dashboard>
</template>

<style scoped>
.nodes {
  flex: 1;
}
</style>
