<script setup lang="ts">
import { computed } from 'vue'
import { bytesOf, cpuMillis, type ResourceList } from '../../../main/api/machinery/quantity.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { cpuText, memoryText } from '../../shared/format/resources.ts'
import { allocatedBy } from './resources.ts'

type Amounts = Readonly<Record<'cpu' | 'memory', number | undefined>>

const props = defineProps<{ node: ApiObject; pods: readonly ApiObject[]; usage: Amounts }>()
const formats = { cpu: cpuText, memory: memoryText }
const amounts = (list: ResourceList = {}): Amounts => ({ cpu: cpuMillis(list['cpu']), memory: bytesOf(list['memory']) })
const rows = computed(() => {
  const { requests, limits } = allocatedBy(props.pods)
  const { allocatable } = (props.node.status ?? {}) as { allocatable?: ResourceList }
  return { Usage: props.usage, Requests: amounts(requests), Limits: amounts(limits), Allocatable: amounts(allocatable) }
})
const share = (row: Amounts, resource: keyof Amounts): string =>
  `${Math.round(((row[resource] ?? 0) / (rows.value.Allocatable[resource] || Infinity)) * 100)}%`
</script>

<template>
  <table aria-label="Node resources">
    <thead>
      <tr>
        <td />
        <th scope="col">CPU</th>
        <th scope="col">Memory</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="(row, title) in rows" :key="title">
        <th scope="row" class="second">{{ title }}</th>
        <td
          v-for="(format, resource) in formats"
          :key="resource"
          class="fact"
          :style="{ backgroundSize: share(row, resource) }"
          :title="`${share(row, resource)} of allocatable`"
        >
          {{ row[resource] === undefined ? '–' : format(row[resource]!) }}
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table {
  width: 100%;
  table-layout: fixed;
  border-spacing: 4px 2px;
  text-align: left;
}
th {
  padding: 0;
  font-weight: 600;
}
tbody th {
  font-weight: 400;
}
tbody td {
  padding: 0 5px;
  border-radius: 3px;
  background: var(--depth-0) linear-gradient(var(--accent-quiet) 0 0) no-repeat;
}
</style>
