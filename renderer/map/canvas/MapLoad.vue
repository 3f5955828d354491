<script setup lang="ts">
import type { Load, LoadLink } from './load.ts'
import LoadRate from './LoadRate.vue'
import { pathText, type Point } from './route.ts'

/** The clients of live traffic, and their lines to the nodes. */
defineProps<{ load: Load; links: readonly LoadLink[]; at: Point }>()
</script>

<template>
  <svg class="links" aria-hidden="true">
    <path
      v-for="({ route, ok, failed }, index) in links"
      :key="index"
      :d="pathText(route)"
      :class="{ failing: failed > 0 }"
      :stroke-width="1 + Math.round(Math.log10(1 + ok + failed))"
    />
  </svg>
  <div class="clients" role="group" aria-label="Clients" :style="{ left: `${at.x}px`, top: `${at.y}px` }">
    <b>Clients</b>
    <template v-for="[target, counts] in load.targets" :key="target">
      <span class="second clip">→ {{ target }}</span>
      <LoadRate :counts="counts" />
    </template>
  </div>
</template>

<style scoped>
.links {
  position: absolute;
  z-index: 1;
  width: 100%;
  height: 100%;
  fill: none;
  opacity: 0.5;
  pointer-events: none;
  stroke: var(--traffic-user);
  stroke-linejoin: round;
}
.failing {
  stroke: var(--danger);
  stroke-dasharray: 6 4;
}
.clients {
  position: absolute;
  z-index: 2;
  display: flex;
  align-items: center;
  gap: 8px;
  width: max-content;
  max-width: 90%;
  height: 22px;
  padding: 0 10px;
  border: 1px solid var(--traffic-user);
  border-radius: 6px;
  background: var(--depth-2);
  font-size: var(--size-2);
  transform: translate(-50%, -50%);
}
</style>
