<script setup lang="ts">
import { computed } from 'vue'
import { usePath } from '../../shared/api/collection.ts'
import { identityOf, referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import Panel from '../../shared/design/Panel.vue'
import { countAt, hasConverged, type Comparison } from './desired-state.ts'

const props = defineProps<{ comparison: Comparison }>()
const navigation = useNavigation()
const { items } = usePath(() => props.comparison.path)
const converged = (object: ApiObject): boolean => hasConverged(object, props.comparison)
const columns = computed<DataColumn<ApiObject>[]>(() => [
  {
    title: items.value[0]?.kind ?? 'Object',
    text: (row) => row.metadata.name,
    mark: (row) => (converged(row) ? 'running' : 'pending'),
    grows: true,
  },
  { title: 'Namespace', text: (row) => row.metadata.namespace ?? '', tone: () => 'quiet' },
  ...Object.entries({ Desired: props.comparison.desired, ...props.comparison.actual }).map(
    ([title, field]): DataColumn<ApiObject> => ({
      title,
      hint: field,
      text: (row) => String(countAt(row, field)),
      sort: (row) => countAt(row, field),
      align: 'right',
    }),
  ),
])
</script>

<template>
  <Panel
    v-if="items.length > 0"
    title="Desired and actual state"
    :note="`${items.filter(converged).length} of ${items.length} match`"
    :style="{ flex: 'none', height: `${70 + Math.min(items.length, 4.5) * 28}px` }"
    fill
  >
    <DataTable
      label="Desired and actual state"
      :columns="columns"
      :rows="items"
      :row-key="identityOf"
      :object-of="referenceTo"
      @choose="(row) => navigation.selectObject(referenceTo(row))"
    />
  </Panel>
</template>
