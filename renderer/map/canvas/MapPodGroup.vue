<script setup lang="ts">
import { computed } from 'vue'
import PodChip from '../../dashboards/picture/PodChip.vue'
import { nameKey } from '../../../main/explain/objects/object.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import { counted } from '../../../main/text/number.ts'
import PopoverButton from '../../shared/design/PopoverButton.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { workloadOfPod } from '../../shared/design/workload-colour.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { place } from './geometry.ts'
import { podColour } from './pod-colour.ts'
import { cutName, type PodCell } from './pod-layout.ts'
import { troubleOf } from './use-node-health.ts'
import './pod.css'
import { vDraws } from '../../shared/design/v-draws.ts'

/** Pods that are too many to draw, with their count. It opens their list. */
const props = defineProps<{ cell: PodCell; node: string; stale: boolean; isOnly: boolean }>()
const cluster = useCluster()
const first = computed(() => props.cell.pods[0])
const isRest = computed(() => props.cell.style === 'rest')
const marks = computed(() => props.cell.pods.map((pod) => cluster.health(pod).mark))
const mark = computed(() => troubleOf(marks.value) ?? marks.value[0]!)
const workload = computed(() => workloadOfPod(first.value.metadata.name))
const restText = computed(() => `${props.cell.pods.length} ${props.isOnly ? 'pods' : 'more pods'}`)
const text = computed(() => {
  const { pods, rect } = props.cell
  const count = pods.length > 1 ? ` ×${pods.length}` : ''
  return isRest.value ? restText.value : cutName(workload.value, rect.width - 34 - count.length * 8) + count
})
const title = computed(() => {
  const count = marks.value.filter((each) => each === mark.value).length
  const { length } = props.cell.pods
  return `${isRest.value ? restText.value : `${counted(length, 'pod')} of ${workload.value}`} on ${props.node}, ${count} ${mark.value}`
})
</script>

<template>
  <div
    v-draws="cell.pods"
    class="group map-cell"
    :class="[`is-${mark}`, { system: isRest || isSystem(first), stale }]"
    :style="{ ...place(cell.rect), '--workload': podColour(first) }"
    :title="title"
  >
    <StateMark :mark="mark" :size="11" />
    <PopoverButton :class="{ name: !isRest }" :text="text" :label="title">
      <PodChip v-for="pod in cell.pods" :key="pod.metadata.uid" :pod="nameKey(pod)" />
    </PopoverButton>
  </div>
</template>

<style scoped>
.group > span > :deep(button) {
  color: inherit;
  text-decoration: none;
  cursor: pointer;
}
.group > span > :deep(button)::after {
  position: absolute;
  inset: 0;
  content: '';
}
</style>
