<script setup lang="ts">
import { computed } from 'vue'
import type { NodeStatus } from '../../../main/api/generated/types.ts'
import { bytesOf, cpuMillis } from '../../../main/api/machinery/quantity.ts'
import { cpuText, memoryText } from '../../shared/format/resources.ts'
import { allocatedBy } from '../../dashboards/kubelet/resources.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'

/** The share of a node's allocatable CPU and memory that its pods request, as in `kubectl describe node`. */
const props = defineProps<{ node: ApiObject; pods: readonly ApiObject[] }>()
const resources = [
  { name: 'cpu', title: 'CPU', parse: cpuMillis, format: cpuText },
  { name: 'memory', title: 'Memory', parse: bytesOf, format: memoryText },
]
const bars = computed(() => {
  const { requests } = allocatedBy(props.pods)
  const allocatable = (props.node.status as NodeStatus | undefined)?.allocatable
  return resources.map(({ name, title, parse, format }) => {
    const [requested, total] = [parse(requests[name]), parse(allocatable?.[name])]
    const percent = total > 0 ? Math.floor((100 * requested) / total) : 0
    return {
      title,
      percent,
      amount: `${format(requested)} of ${format(total)}`,
      text: `${title} requests: ${format(requested)} of ${format(total)} (${percent}%)`,
    }
  })
})
</script>

<template>
  <span class="requests" role="img" :aria-label="bars.map(({ text }) => text).join('. ')">
    <span v-for="{ title, percent, amount, text } in bars" :key="title" class="resource" :title="text">
      <span class="what">{{ title }}<span class="long"> requests</span></span>
      <span class="track"><i :class="{ full: percent >= 90 }" :style="{ width: `${Math.min(100, percent)}%` }" /></span>
      <span class="amount">{{ amount }}</span>
    </span>
  </span>
</template>

<style scoped>
.requests {
  display: grid;
  color: var(--text-second);
  line-height: 18px;
  white-space: nowrap;
  container-type: inline-size;
}
.resource {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
.what {
  width: 112px;
}
.amount {
  width: 128px;
}
.track {
  flex: 1;
  height: 7px;
  border-radius: 4px;
  background: var(--hairline-strong);
  overflow: hidden;
}
i {
  display: block;
  height: 100%;
  background: var(--text-second);
}
.full {
  background: var(--warning);
}
@container (width < 320px) {
  .long,
  .amount {
    display: none;
  }
  .what {
    width: 56px;
  }
}
</style>
