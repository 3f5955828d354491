<script setup lang="ts">
import { computed } from 'vue'
import { cpuText, memoryText } from '../../../shared/format/resources.ts'
import MeterBar from '../../../dashboards/picture/MeterBar.vue'
import NodeName from '../../../dashboards/picture/NodeName.vue'
import { isSystemNamespace } from '../../../shared/api/workloads.ts'
import { workloadColour, workloadOfPod } from '../../../shared/design/workload-colour.ts'
import { useTopic } from '../../../shared/stores/topic.ts'
import { percentText, requestsOf, sum, type Amounts, type NodeFill } from './fill.ts'

/** A node's requests by workload. `wanted` is what a waiting pod would add. */
const props = defineProps<{ fill: NodeFill; wanted: Amounts | undefined }>()
const { value: eviction } = useTopic(() => `kubelet@${props.fill.node.metadata.name}`, 'eviction')
const memory = computed(() => eviction.value?.signals['memory.available'])
const rows = [
  { key: 'cpu', title: 'CPU', format: cpuText },
  { key: 'memory', title: 'Memory', format: memoryText },
  { key: 'pods', title: 'Pods', format: (count: number) => String(count) },
] as const

const workloads = computed(() => {
  const all = new Map([['System pods', { colour: 'var(--text-third)', amounts: sum([]) }]])
  for (const pod of props.fill.pods) {
    const { name, namespace = '' } = pod.metadata
    const workload = workloadOfPod(name)
    const key = isSystemNamespace(namespace) ? 'System pods' : `${namespace}/${workload}`
    const { colour = workloadColour(namespace, workload), amounts = sum([]) } = all.get(key) ?? {}
    all.set(key, { colour, amounts: sum([amounts, requestsOf(pod)]) })
  }
  return [...all]
})
const faults = computed(() =>
  (props.fill.node.status?.conditions ?? []).flatMap(({ type, status }) =>
    type === 'Ready'
      ? status === 'True'
        ? []
        : 'NotReady'
      : type.endsWith('Pressure') && status === 'True'
        ? type
        : [],
  ),
)
const isTainted = computed(() => props.fill.node.spec?.taints?.some(({ effect }) => effect !== 'PreferNoSchedule'))
const free = (key: keyof Amounts): number => Math.max(0, props.fill.allocatable[key] - props.fill.requested[key])
const isShort = (key: keyof Amounts): boolean => (props.wanted?.[key] ?? 0) > free(key)
const width = (key: keyof Amounts, amount: number): string =>
  `${(100 * amount) / (props.fill.allocatable[key] || Infinity)}%`
</script>

<template>
  <li class="tile stack">
    <p class="flow">
      <NodeName :name="fill.node.metadata.name" />
      <span v-for="fault in faults" :key="fault" class="tag bad">{{ fault }}</span>
      <span v-if="isTainted" class="tag">{{ fill.node.spec?.unschedulable ? 'cordoned' : 'tainted' }}</span>
    </p>
    <div class="rows small">
      <template v-for="{ key, title, format } in rows" :key="key">
        <span class="second">{{ title }}</span>
        <span
          class="bar"
          role="img"
          :aria-label="`${title}: ${format(fill.requested[key])} of ${format(fill.allocatable[key])} requested`"
        >
          <i
            v-for="[name, { colour, amounts }] in workloads"
            :key="name"
            :style="{ width: width(key, amounts[key]), background: colour }"
            :title="`${name}: ${format(amounts[key])}`"
          />
          <i
            v-if="wanted"
            class="wanted"
            :class="{ error: isShort(key) }"
            :style="{ width: width(key, wanted[key]) }"
            :title="`This pod: ${format(wanted[key])}`"
          />
        </span>
        <b>{{ percentText(fill.requested[key], fill.allocatable[key]) }}</b>
        <span :class="isShort(key) ? 'error' : 'second'">{{ format(free(key)) }} free</span>
      </template>
    </div>
    <p v-if="memory" class="usage small second">
      Memory in use
      <MeterBar label="Memory in use" :used="memory.capacity - memory.available" :total="memory.capacity" />
      {{ memoryText(memory.capacity - memory.available) }} of {{ memoryText(memory.capacity) }}
    </p>
  </li>
</template>

<style scoped>
.rows,
.usage {
  display: grid;
  grid-template-columns: auto 1fr 28px 62px;
  align-items: center;
  gap: 1px 6px;
  white-space: nowrap;
}
.rows b,
.rows b + span {
  text-align: right;
}
.usage {
  grid-template-columns: auto 1fr auto;
  padding-top: 3px;
  border-top: 1px solid var(--hairline);
}
.bar {
  display: flex;
  height: 11px;
  border-radius: 2px;
  overflow: hidden;
  background: var(--hairline);
}
i {
  flex: none;
}
.wanted {
  background: repeating-linear-gradient(135deg, currentColor 0 2px, transparent 2px 5px);
}
@container answer (min-width: 640px) {
  .rows {
    row-gap: 6px;
  }
  .bar {
    height: 20px;
  }
}
</style>
