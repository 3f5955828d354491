<script setup lang="ts">
import { computed } from 'vue'
import type { CloudView } from '../../../preload/contract/topics/cloud.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import Panel from '../../shared/design/Panel.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { targetsOf, type Target } from './cloud-view.ts'

const props = defineProps<{ view: CloudView }>()
const navigation = useNavigation()
const rows = computed(() => targetsOf(props.view.loadBalancers))
const columns: readonly DataColumn<Target>[] = [
  { title: 'Node', text: ({ node }) => node, mark: ({ isHealthy }) => (isHealthy ? 'running' : 'failed') },
  { title: 'Service', text: ({ service }) => service, grows: true },
  { title: 'Health check', text: ({ isHealthy }) => (isHealthy ? 'passes' : 'fails'), words: true },
]
</script>

<template>
  <Panel v-if="rows.length > 0" title="Nodes behind the load balancers" fill>
    <DataTable
      label="Nodes behind the load balancers"
      :columns="columns"
      :rows="rows"
      :row-key="({ service, node }) => `${service} ${node}`"
      @choose="({ node }) => navigation.selectObject({ group: '', kind: 'Node', namespace: '', name: node })"
    />
  </Panel>
</template>
