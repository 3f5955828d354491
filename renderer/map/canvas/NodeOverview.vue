<script setup lang="ts">
import { computed } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import type { MachineBox } from './node-layout.ts'

/** Thousands of nodes as one SVG path per state, since an element for each would freeze the window. */
const props = defineProps<{ boxes: readonly MachineBox[]; marks: ReadonlyMap<string, HealthMark> }>()
const emit = defineEmits<{ point: [name: string]; choose: [name: string] }>()

const paths = computed(() => {
  const byMark = new Map<HealthMark, string>()
  for (const { name, rect } of props.boxes) {
    const mark = props.marks.get(name) ?? 'running'
    const square = `M${Math.round(rect.x)} ${Math.round(rect.y)}h${rect.width}v${rect.height}h-${rect.width}z`
    byMark.set(mark, (byMark.get(mark) ?? '') + square)
  }
  return byMark
})

function withNodeAt(event: MouseEvent, use: (name: string) => void): void {
  const svg = (event.currentTarget as SVGElement).getBoundingClientRect()
  const scale = svg.width / (event.currentTarget as SVGElement).clientWidth
  const [x, y] = [(event.clientX - svg.left) / scale, (event.clientY - svg.top) / scale]
  const box = props.boxes.find(({ rect }) => x < rect.x + rect.width + 1 && y < rect.y + rect.height + 1)
  if (box) use(box.name)
}
</script>

<template>
  <svg
    class="overview"
    aria-hidden="true"
    @pointermove="withNodeAt($event, (name) => emit('point', name))"
    @click="withNodeAt($event, (name) => emit('choose', name))"
  >
    <path
      v-for="[mark, d] in paths"
      :key="mark"
      :d="d"
      :fill="`var(--state-${mark})`"
      :opacity="mark === 'running' ? 0.3 : 1"
    />
  </svg>
</template>

<style scoped>
.overview {
  position: absolute;
  width: 100%;
  height: 100%;
  pointer-events: none;
  shape-rendering: crispEdges;
}
path {
  pointer-events: fill;
  cursor: pointer;
}
</style>
