<script setup lang="ts">
import { computed } from 'vue'
import { workloadColour, workloadOfPod } from '../../shared/design/workload-colour.ts'
import { place, type Rect } from './geometry.ts'
import type { Load } from './load.ts'
import MapService from './MapService.vue'
import { pathText } from './route.ts'
import type { ServiceLine } from './service-lines.ts'
import type { MapService as Service } from './use-map-services.ts'

/** The Services, each in the colour of its pods and with a line to every one. */
const props = defineProps<{
  services: readonly Service[]
  places: readonly Rect[]
  lines: readonly ServiceLine[]
  load: Load | undefined
}>()
const emit = defineEmits<{ point: [key: string | undefined] }>()

function colourOf({ endpoints }: Service): string {
  const [namespace, name] = endpoints?.find(({ pod }) => pod)?.pod?.split('/') ?? []
  return name ? workloadColour(namespace!, workloadOfPod(name)) : 'var(--traffic-user)'
}
const colours = computed(() => new Map(props.services.map((service) => [service.key, colourOf(service)])))
</script>

<template>
  <svg class="endpoints" aria-hidden="true">
    <path
      v-for="{ key, service, route, ready, load: own } in lines"
      :key="key"
      :d="pathText(route)"
      :class="{ ready, failing: own?.failed }"
      :stroke="colours.get(service)"
    />
  </svg>
  <MapService
    v-for="(service, index) in services.slice(0, places.length)"
    :key="service.key"
    :service="service"
    :load="load?.targets.get(service.key)"
    :width="places[index]!.width"
    :style="{ ...place(places[index]!), '--workload': colours.get(service.key) }"
    @point="emit('point', $event ? service.key : undefined)"
  />
</template>

<style scoped>
.endpoints {
  position: absolute;
  z-index: 1;
  width: 100%;
  height: 100%;
  fill: none;
  pointer-events: none;
  stroke-linejoin: round;
  stroke-width: 1.5;
}
path:not(.ready) {
  stroke-dasharray: 3 4;
}
.failing {
  stroke: var(--danger);
}
</style>
