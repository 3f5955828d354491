<script setup lang="ts">
import { computed, ref } from 'vue'
import type { TimelineMark } from '../../../preload/contract/time.ts'
import type { TrafficSecond } from '../../../preload/contract/traffic.ts'
import { clockText } from '../../../main/text/time.ts'
import LaneLabel from './LaneLabel.vue'
import { lanesOf, type Split } from './lanes.ts'

/** One labelled row for each measure and each version or pod, so that no series is told apart by colour. */
const props = defineProps<{
  seconds: readonly TrafficSecond[]
  from: number
  to: number
  marks?: readonly TimelineMark[]
}>()
const split = ref<Split>('versions')
const splits = { versions: 'Versions', pods: 'Pods' } as const
const lanesMax = 40

const length = computed(() => Math.max(1_000, props.to - props.from))
const percent = (time: number): number => (100 * (time - props.from)) / length.value
const seconds = computed(() => props.seconds.filter(({ time }) => time >= props.from && time < props.to))
const lanes = computed(() => lanesOf(seconds.value, props.from, split.value))
const names = computed(() => lanes.value.slice(0, lanesMax).flatMap(({ type, name }) => (type === 'share' ? name : [])))
const crowded = computed(
  () =>
    lanes.value.length > lanesMax ||
    (split.value === 'pods' && seconds.value.some(({ pods, versions }) => pods.length === 0 && versions.length > 0)),
)
const flags = computed(() =>
  (props.marks ?? [])
    .filter(({ time }) => time >= props.from && time <= props.to)
    .map((mark, index, all) => ({
      ...mark,
      left: `${percent(mark.time)}%`,
      width: `${percent(all[index + 1]?.time ?? props.to) - percent(mark.time)}%`,
    })),
)

const pointer = ref<number>()
const hovered = computed(() => {
  const at = props.from + (pointer.value ?? -1) * length.value
  return seconds.value.find(({ time }) => time <= at && at < time + 1_000)
})
function point(event: PointerEvent): void {
  const { left, width } = (event.currentTarget as Element).getBoundingClientRect()
  pointer.value = (event.clientX - left) / width
}
</script>

<template>
  <div class="chart">
    <div class="row head">
      <div role="group" aria-label="Split by">
        <button v-for="(title, key) in splits" :key="key" :aria-pressed="split === key" @click="split = key">
          {{ title }}
        </button>
      </div>
      <ul class="flags" aria-label="Commands and faults">
        <li
          v-for="(flag, index) in flags"
          :key="index"
          class="clip"
          :class="flag.type"
          :style="{ left: flag.left, width: flag.width }"
          :title="`${clockText(flag.time)} ${flag.text}`"
        >
          {{ flag.text }}
        </li>
      </ul>
    </div>
    <div class="lanes" role="group" aria-label="Requests over time">
      <div v-for="lane in lanes.slice(0, lanesMax)" :key="`${lane.type} ${lane.name}`" class="row" :class="lane.type">
        <span class="clip second" :class="{ fact: lane.type === 'share' }" :title="lane.name">
          <slot v-if="lane.type === 'share' && split === 'pods'" name="pod" :pod="lane.name" :names="names"
            ><LaneLabel :name="lane.name" :names="names"
          /></slot>
          <LaneLabel v-else-if="lane.type === 'share'" :name="lane.name" :names="names" />
          <template v-else>{{ lane.name }}</template>
        </span>
        <svg
          :viewBox="`0 0 ${length / 1_000} 1`"
          preserveAspectRatio="none"
          aria-hidden="true"
          @pointermove="point"
          @pointerleave="pointer = undefined"
        >
          <path class="area" :d="lane.area" />
          <path class="overlay" :d="lane.overlay" />
          <path v-for="(flag, index) in flags" :key="index" class="rule" :d="`M${(flag.time - from) / 1_000} 0v1`" />
          <path v-if="hovered" class="rule cursor" :d="`M${(hovered.time - from) / 1_000 + 0.5} 0v1`" />
        </svg>
        <span class="fact value">{{ hovered ? lane.valueAt(hovered) : lane.value }}</span>
      </div>
      <p v-if="crowded" class="third">Too many pods to show all. Versions counts every request.</p>
    </div>
    <div class="row foot third fact">
      <span class="axis"
        ><span>{{ clockText(from) }}</span
        ><span>{{ clockText(to) }}</span></span
      >
      <span v-if="hovered" class="value">{{ clockText(hovered.time) }}</span>
    </div>
  </div>
</template>

<style scoped>
.chart {
  display: flex;
  flex-direction: column;
  min-width: 0;
}
.row {
  display: grid;
  flex: none;
  grid-template-columns: clamp(120px, 42%, 190px) minmax(0, 1fr) 72px;
  align-items: center;
  gap: 6px;
}
.head,
.foot {
  overflow-x: clip;
}
.lanes .row {
  padding-top: 2px;
}
button {
  padding: 0 6px;
  border-radius: 4px;
  color: var(--text-second);
  outline-offset: -2px;
}
[aria-pressed='true'] {
  background: var(--depth-chosen);
  color: var(--accent-text);
  font-weight: 600;
}
svg {
  width: 100%;
  height: 15px;
  background: var(--depth-0);
  shape-rendering: crispEdges;
}
.success svg {
  height: 24px;
}
.area {
  fill: var(--traffic-node);
  opacity: 0.35;
}
.overlay {
  fill: var(--danger);
}
.success .area {
  fill: var(--state-running);
  opacity: 0.28;
}
.latency path {
  fill: var(--traffic-read);
}
.rule {
  stroke: var(--text-second);
  stroke-dasharray: 2 2;
  vector-effect: non-scaling-stroke;
}
.cursor {
  stroke: var(--text);
  stroke-dasharray: none;
}
.value {
  text-align: right;
  white-space: nowrap;
}
.flags {
  position: relative;
  height: 16px;
}
.flags li {
  position: absolute;
  min-width: 9px;
  margin-left: -4px;
  color: var(--accent-text);
}
.flags li::before {
  content: '▮' / 'Command:';
  margin-right: 3px;
}
.flags .fault {
  color: var(--danger);
}
.flags .fault::before {
  content: '▼' / 'Fault:';
}
.axis {
  display: flex;
  grid-column: 2;
  justify-content: space-between;
}
/* In the panel, a lane's name and value stand above it. */
@container traffic (width < 480px) {
  .row {
    grid-template-columns: minmax(0, 1fr) auto;
    row-gap: 0;
  }
  svg,
  .flags {
    grid-area: 2 / 1 / auto / -1;
  }
  .axis {
    grid-column: 1 / -1;
  }
  .foot .value {
    position: absolute;
    justify-self: center;
    inset-inline: 0;
  }
  .foot {
    position: relative;
  }
}
</style>
