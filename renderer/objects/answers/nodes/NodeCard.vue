<script setup lang="ts">
import { computed } from 'vue'
import { cpuText, memoryText } from '../../../shared/format/resources.ts'
import NodeName from '../../../dashboards/picture/NodeName.vue'
import { isSystemNamespace } from '../../../../main/explain/objects/workloads.ts'
import { workloadColour, workloadOfPod } from '../../../shared/design/workload-colour.ts'
import { useTopic } from '../../../shared/stores/topic.ts'
import { percentText, requestsOf, sum, type Amounts, type NodeFill } from '../../../shared/api/node-fill.ts'

/** A node's requests by workload. `wanted` is what a waiting pod would add. */
const props = defineProps<{ fill: NodeFill; wanted: Amounts | undefined }>()
const { value: eviction, state } = useTopic(() => `kubelet@${props.fill.node.metadata.name}`, 'eviction')
const memory = computed(() => (state.value === 'live' ? eviction.value?.signals['memory.available'] : undefined))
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
  <li class="tile">
    <p class="flow">
      <NodeName :name="fill.node.metadata.name" />
      <span v-for="fault in faults" :key="fault" class="tag bad">{{ fault }}</span>
      <span v-if="isTainted" class="tag">{{ fill.node.spec?.unschedulable ? 'cordoned' : 'tainted' }}</span>
    </p>
    <div class="rows">
      <template v-for="{ key, title, format } in rows" :key="key">
        <span class="second"
          >{{ title }} <b>{{ percentText(fill.requested[key], fill.allocatable[key]) }}</b></span
        >
        <span :class="isShort(key) ? 'error' : 'second'">{{ format(free(key)) }} free</span>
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
      </template>
    </div>
    <p v-if="memory" class="spread second">
      Memory in use <span>{{ memoryText(memory.capacity - memory.available) }}</span>
    </p>
  </li>
</template>

<style scoped>
.flow {
  gap: 0 2px;
}
.rows {
  display: grid;
  grid-template-columns: 1fr auto;
  white-space: nowrap;
}
.rows > :nth-child(3n + 2) {
  text-align: right;
}
b {
  color: var(--text);
}
.bar {
  display: flex;
  grid-column: 1 / -1;
  height: 8px;
  margin-bottom: 2px;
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
  .bar {
    height: 20px;
    margin-bottom: 6px;
  }
}
</style>
