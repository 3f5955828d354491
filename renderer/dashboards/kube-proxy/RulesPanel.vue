<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ProxyRules } from '../../../preload/contract/topics/node.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useTime } from '../../shared/stores/time.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import NotRunning from '../../shared/components/NotRunning.vue'
import Panel from '../../shared/design/Panel.vue'
import { counted } from '../../../main/text/number.ts'
import { ageText } from '../../../main/text/time.ts'
import { ruleKey } from '../../../preload/contract/topics/network-tallies.ts'
import type { InstanceChoice } from '../frame/use-instance.ts'
import { useNodeTopics } from '../node/use-node-topics.ts'
import SyncsPanel from './SyncsPanel.vue'

/** kube-proxy's forwarding rules on one node, by Service. For all nodes, the first one's stand below each node's syncs. */
const props = defineProps<{ instance: InstanceChoice }>()
defineEmits<{ choose: [key: string] }>()
const lab = useLab()
const time = useTime()
const topics = useNodeTopics(props.instance, 'rules')
const view = computed(() => topics.views[0]?.value)
const note = computed(() => {
  const {
    node,
    value: { mode, syncs, syncedAt },
  } = topics.views[0]!
  if (props.instance.isAll) return `${mode}, on ${node}`
  return `${mode}, ${counted(syncs, 'sync')}${syncedAt === undefined ? '' : `, the last ${ageText(time.now - syncedAt)} ago`}`
})
const raw = ref(false)
const keyOf = (row: ProxyRules): string => ruleKey(row.name, row.protocol, row.clusterIPs[0])

const columns: readonly DataColumn<ProxyRules>[] = [
  {
    title: 'Service port',
    text: (row) => row.name,
    mark: (row) => (row.endpoints.length > 0 ? 'running' : 'pending'),
    grows: true,
  },
  { title: 'Cluster IP', text: (row) => `${row.clusterIPs.join(', ')}:${row.port}/${row.protocol}` },
  {
    title: 'Node port',
    text: (row) => (row.nodePort ? String(row.nodePort) : '–'),
    sort: (row) => row.nodePort,
    align: 'right',
  },
  {
    title: 'Endpoints',
    text: (row) =>
      row.endpoints.length === 0
        ? 'refused: no endpoints'
        : row.endpoints
            .map((endpoint) => `${endpoint.address}:${endpoint.port}${endpoint.local ? ' (here)' : ''}`)
            .join(', '),
    tone: (row) => (row.endpoints.length === 0 ? 'failed' : undefined),
  },
]
</script>

<template>
  <SyncsPanel v-if="view && instance.isAll" :topics="topics" />
  <NotRunning
    v-if="!view"
    name="kube-proxy"
    :running="lab.process(instance.processId ?? '') !== undefined"
    :state="topics.state"
  />
  <Panel v-else title="Rules" :note="note" fill class="rules">
    <template #tools>
      <button class="button" :aria-pressed="raw" @click="raw = !raw">{{ raw ? 'As a table' : 'As iptables' }}</button>
    </template>
    <pre v-if="raw" class="fact selectable" tabindex="0">{{ view.iptables }}</pre>
    <DataTable
      v-else
      label="Rules"
      :columns="columns"
      :rows="view.services"
      :row-key="keyOf"
      @choose="(row) => $emit('choose', keyOf(row))"
    >
      <template #empty><EmptyState title="No rules yet">kube-proxy adds rules for each Service.</EmptyState></template>
    </DataTable>
  </Panel>
</template>

<style scoped>
.rules {
  flex: 1;
  min-height: 200px;
}
pre {
  margin: 0;
  padding: var(--space-3);
}
</style>
