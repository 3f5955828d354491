<script setup lang="ts">
import { computed } from 'vue'
import type { ScalingPoint } from '../../../../preload/contract/topics/scaling.ts'
import { clockText } from '../../../../main/text/time.ts'

/** Replicas and recommendations as steps, over the band between minReplicas and maxReplicas. */
const props = defineProps<{ points: readonly ScalingPoint[]; to: number; min: number; max: number }>()
const from = computed(() => props.points[0]!.time)
const end = computed(() => Math.max(props.to, props.points.at(-1)!.time + 1_000))
/** A recommendation far above the limit would flatten the rest, so it is drawn at the top edge. */
const top = computed(() =>
  Math.max(
    props.max,
    ...props.points.flatMap(({ replicas, recommended = 0 }) => [replicas, Math.min(recommended, 2 * props.max)]),
  ),
)
const x = (time: number): number => (100 * (time - from.value)) / (end.value - from.value)
const y = (count: number): number => 100 - 100 * Math.min(1, count / top.value)
const line = (key: 'replicas' | 'recommended'): string =>
  props.points
    .map(({ time, [key]: count }, index, all) => {
      const move = all[index - 1]?.[key] === undefined ? 'M' : 'L'
      return count === undefined ? '' : `${move}${x(time)} ${y(count)}H${x(all[index + 1]?.time ?? end.value)}`
    })
    .join('')
const last = computed(() => props.points.at(-1)!)
</script>

<template>
  <figure class="tile second" aria-label="Replicas over time">
    <figcaption class="flow">
      <i class="replicas" />Replicas {{ last.replicas }}
      <template v-if="line('recommended')"
        ><i class="recommended" />Metrics call for {{ last.recommended ?? '–' }}</template
      >
    </figcaption>
    <div class="plot">
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        <rect :y="y(max)" width="100" :height="y(min) - y(max)" />
        <path class="replicas" :d="line('replicas')" />
        <path class="recommended" :d="line('recommended')" />
      </svg>
      <span :style="{ top: `${y(max)}%` }">max {{ max }}</span>
      <span :style="{ top: `max(${y(min)}%, ${y(max)}% + 12px)` }">min {{ min }}</span>
    </div>
    <p class="spread third">
      <span>{{ clockText(from) }}</span><span>{{ clockText(end) }}</span>
    </p>
  </figure>
</template>

<style scoped>
figure {
  display: grid;
  grid-template-rows: auto minmax(90px, 1fr) auto;
  margin: 0;
}
.plot {
  position: relative;
  margin: 12px 0 2px 48px;
  border-bottom: 1px solid var(--hairline-strong);
}
.plot span {
  position: absolute;
  right: calc(100% + 6px);
  white-space: nowrap;
  translate: 0 -50%;
}
svg {
  position: absolute;
  width: 100%;
  height: 100%;
  overflow: visible;
}
rect {
  fill: var(--depth-hover);
}
path {
  fill: none;
  stroke: currentColor;
  stroke-width: 2;
  vector-effect: non-scaling-stroke;
}
i {
  width: 14px;
  border-top: 2px solid;
}
.replicas {
  color: var(--traffic-read);
}
.recommended {
  margin-left: 6px;
  border-top-style: dashed;
  color: var(--accent);
  stroke-dasharray: 4 4;
}
p {
  margin-left: 48px;
}
</style>
