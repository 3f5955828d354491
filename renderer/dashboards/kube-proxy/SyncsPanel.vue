<script setup lang="ts">
import { countText } from '../../../main/text/number.ts'
import { clockText } from '../../../main/text/time.ts'
import type { ProxyView } from '../../../preload/contract/topics/node.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import Panel from '../../shared/design/Panel.vue'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { noteText, withNodeColumn } from '../node/node-tables.ts'
import type { NodeTopics } from '../node/use-node-topics.ts'

/** How often each node's kube-proxy has written its rules. */
defineProps<{ topics: NodeTopics<ProxyView> }>()
const lab = useLab()
const navigation = useNavigation()
const timeText = (time: number | undefined): string => (time === undefined ? '–' : clockText(time))
const counts: readonly DataColumn<NodeTopics<ProxyView>['views'][number]>[] = [
  { title: 'Syncs', text: ({ value }) => countText(value.syncs), sort: ({ value }) => value.syncs, align: 'right' },
  {
    title: 'Since',
    hint: 'When this kube-proxy started',
    text: ({ node }) => timeText(lab.process(`kube-proxy@${node}`)?.startedAt),
  },
  { title: 'Last sync', text: ({ value }) => timeText(value.syncedAt), grows: true },
]
const columns = withNodeColumn(counts, true)
</script>

<template>
  <Panel title="Syncs" :note="noteText(topics.gap, 'A sync updates the rules of one node.')" fill class="syncs">
    <DataTable
      label="Syncs"
      :columns="columns"
      :rows="topics.views"
      :row-key="({ node }) => node"
      @choose="({ node }) => navigation.adjust({ on: node, path: [] })"
    />
  </Panel>
</template>

<style scoped>
.syncs {
  flex: none;
  height: 184px;
}
</style>
