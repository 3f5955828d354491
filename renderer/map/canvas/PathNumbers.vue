<script setup lang="ts">
import { computed } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { MapLayout } from './layout.ts'
import { pathPlaces } from './path-places.ts'
import { paths, type PathId } from './paths.ts'
import { pathText } from './route.ts'
import type { Wire } from './wiring.ts'

/** The paths together, each with its number and an arrow from the caller. */
const props = defineProps<{ wires: readonly Wire[]; layout: MapLayout; chosen: PathId | undefined }>()
const navigation = useNavigation()
const places = computed(() => pathPlaces(props.wires, props.layout))
</script>

<template>
  <svg class="paths" aria-hidden="true">
    <marker id="path-arrow" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="5" markerHeight="5" orient="auto">
      <polygon points="0,0 8,4 0,8" />
    </marker>
    <path
      v-for="{ id, route } in places"
      :key="id"
      :class="{ other: chosen && id !== chosen }"
      :d="pathText(route)"
      marker-end="url(#path-arrow)"
    />
  </svg>
  <button
    v-for="{ id, number, x, y } in places.filter((place) => place.number > 0)"
    :key="id"
    class="path-number"
    :style="{ left: `${x}px`, top: `${y}px` }"
    data-map-item
    tabindex="-1"
    :aria-label="`Path ${number}: ${paths[id].title}`"
    :aria-pressed="id === chosen"
    :title="paths[id].title"
    @click="navigation.go('map', 'path', id)"
  >
    {{ number }}
  </button>
</template>

<style scoped>
.paths {
  position: absolute;
  z-index: 1;
  width: 100%;
  height: 100%;
  pointer-events: none;
}
path {
  fill: none;
  stroke: var(--accent);
  stroke-width: 1.5;
}
.other {
  opacity: 0.45;
}
polygon {
  fill: var(--accent);
}
button {
  position: absolute;
  z-index: 3;
  translate: -50% -50%;
  cursor: pointer;
}
</style>
