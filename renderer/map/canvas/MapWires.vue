<script setup lang="ts">
import { computed } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useFaults } from '../../shared/stores/faults.ts'
import { paths, type PathId } from './paths.ts'
import { pathText } from './route.ts'
import type { Wiring } from './wiring.ts'

/** The clickable wires. The Connections button is the keyboard equivalent. */
const props = defineProps<{ wiring: Wiring; chosen: PathId | undefined; machines: ReadonlySet<string> }>()
const navigation = useNavigation()
const faults = useFaults()
const lines = computed(() =>
  [...props.wiring.wires]
    .filter(([, { machine }]) => !machine || props.machines.has(machine))
    .map(([key, { path, machine, route }]) => {
      // Wires within a machine are horizontal, and a partition does not cut them.
      const leaves = route.points[0]!.y !== route.points.at(-1)!.y && !/^(client|probe|cloud-provider)@/.test(key)
      return { key, path, d: pathText(route), cut: leaves && faults.active.some((fault) => fault.machine === machine) }
    }),
)
const lit = computed(() => (props.chosen === 'to-kubelet' ? 'kubelet' : props.chosen))
</script>

<template>
  <svg class="wires" aria-hidden="true">
    <g
      v-for="{ key, path, d, cut } in lines"
      :key="key"
      :data-wire="key"
      :class="{ cut, lit: path === lit, dotted: path === 'proxy' }"
      @click="navigation.go('map', 'path', path)"
    >
      <title>{{ paths[path].title }}</title>
      <path :d="d" class="target" />
      <path :d="d" class="line" />
    </g>
  </svg>
</template>

<style scoped>
.wires {
  position: absolute;
  z-index: 1;
  width: 100%;
  height: 100%;
  fill: none;
  pointer-events: none;
  stroke-linejoin: round;
}
.target {
  stroke-width: 12;
  pointer-events: stroke;
  cursor: pointer;
}
.line {
  stroke: color-mix(in srgb, var(--text-third) 25%, var(--hairline-strong));
  stroke-width: 1.2;
}
.dotted .line {
  stroke-dasharray: 1.5 4;
}
.cut .line {
  stroke: var(--danger);
  stroke-dasharray: 5 5;
}
g:hover .line,
.lit .line {
  stroke: var(--accent);
  stroke-width: 2.4;
}
</style>
