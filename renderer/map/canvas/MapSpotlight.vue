<script setup lang="ts">
import { computed, defineAsyncComponent } from 'vue'
import type { StoryStep } from '../../../preload/contract/story.ts'
import { failedHops } from './failed-hops.ts'
import type { MapLayout } from './layout.ts'
import { pathText } from './route.ts'
import { endOf, endsOf } from './step-ends.ts'
import type { Wire, Wiring } from './wiring.ts'

const ArrowLabels = defineAsyncComponent(() => import('./ArrowLabels.vue'))

/** Highlights the wires and components of one step. Each has its own mark for a failure, so none is red here. */
const props = defineProps<{ wiring: Wiring; wires: readonly Wire[]; layout: MapLayout; step: StoryStep }>()

const arrows = computed(() => {
  const failed = failedHops(props.step)
  return props.step.hops.flatMap((hop) =>
    props.wiring
      .legs(endOf(hop.from), endOf(hop.to))
      .map((route) => ({ route, kind: hop.kind, text: hop.label, failed: failed.includes(hop) })),
  )
})
const lines = computed(() => {
  const kinds = [...new Set(props.step.hops.map(({ kind }) => kind))]
  const all = arrows.value.map(({ route, kind, failed }) => ({
    d: pathText(route),
    order: kinds.indexOf(kind),
    failed,
  }))
  return [...new Map(all.map((line) => [line.d, line])).values()]
})
const boxes = computed(() => {
  const shapes = endsOf(props.step).flatMap((end) => props.wiring.rectOf(end) ?? [])
  return [
    ...new Map(
      shapes.map(({ isRound, ...rect }) => [`${rect.x} ${rect.y}`, { ...rect, rx: isRound ? rect.height / 2 : 16 }]),
    ).values(),
  ]
})
</script>

<template>
  <svg :key="step.key" class="spotlight" aria-hidden="true">
    <marker
      v-for="name in ['sent', 'failed']"
      :id="`step-${name}`"
      :key="name"
      :class="name"
      viewBox="0 0 8 8"
      refX="7"
      refY="4"
      markerWidth="4"
      markerHeight="4"
      orient="auto"
    >
      <polygon points="0,0 8,4 0,8" fill="currentColor" />
    </marker>
    <rect v-for="(box, index) in boxes" :key="index" v-bind="box" />
    <g v-for="{ d, order, failed } in lines" :key="d" :class="{ failed }">
      <path :d="d" class="line" :marker-end="failed ? 'url(#step-failed)' : 'url(#step-sent)'" />
      <path :d="d" class="pulse" pathLength="1" :style="{ animationDelay: `${order * 0.9}s` }" />
    </g>
  </svg>
  <ArrowLabels :arrows="arrows" :wires="wires" :layout="layout" />
</template>

<style scoped>
.spotlight {
  position: absolute;
  z-index: 3;
  width: 100%;
  height: 100%;
  color: var(--accent);
  fill: none;
  pointer-events: none;
}
.failed {
  color: var(--danger);
}
rect,
path {
  stroke: currentColor;
  stroke-width: 2;
}
rect {
  fill: currentColor;
  fill-opacity: 0.1;
  stroke-width: 1.5;
}
.pulse {
  opacity: 0;
  stroke-width: 9;
  stroke-linecap: round;
  stroke-dasharray: 0 2;
  animation: travel 0.9s ease-in-out;
}
[data-motion='reduced'] .pulse {
  animation: none;
}
@keyframes travel {
  from {
    opacity: 1;
    stroke-dashoffset: 0;
  }
  to {
    opacity: 1;
    stroke-dashoffset: -1;
  }
}
</style>
