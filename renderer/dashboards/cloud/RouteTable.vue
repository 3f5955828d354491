<script setup lang="ts">
import { nodeReference } from '../../../main/explain/objects/object.ts'
import type { CloudView, RouteRow } from '../../../preload/contract/topics/cloud.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import Panel from '../../shared/design/Panel.vue'
import { counted } from '../../../main/text/number.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'

defineProps<{ view: CloudView }>()
const navigation = useNavigation()
const columns: readonly DataColumn<RouteRow>[] = [
  { title: 'Route', text: (row) => row.name, grows: true },
  { title: 'Destination', text: (row) => row.destination, whole: true },
  { title: 'Next hop', text: (row) => row.target },
]
</script>

<template>
  <Panel title="Routes" :note="counted(view.routes.length, 'route')" fill>
    <DataTable
      label="Routes"
      :columns="columns"
      :rows="view.routes"
      :row-key="(row) => row.name"
      :object-of="(row) => nodeReference(row.target)"
      @choose="(row) => navigation.selectObject(nodeReference(row.target))"
    />
  </Panel>
</template>
