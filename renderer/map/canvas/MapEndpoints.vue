<script setup lang="ts">
import { computed } from 'vue'
import type { ApiObject } from '../../shared/api/object.ts'
import { counted } from '../../shared/format/number.ts'
import type { ServiceEndpoints } from './endpoints.ts'
import { podRect, type MapLayout } from './layout.ts'

/** The selected Service, with a line to each endpoint. */
const props = defineProps<{
  of: ServiceEndpoints
  layout: MapLayout
  podsByNode: ReadonlyMap<string, readonly ApiObject[]>
}>()
const linesMax = 60

const origin = computed(() => {
  const { machines, pool, junction, width } = props.layout
  const below = pool ?? machines.find((box) => !box.controlPlane)?.rect ?? machines[0]?.podGrid?.area
  return { x: width / 2, y: junction ? junction.y + 8 : (below?.y ?? 60) - 12 }
})
const lines = computed(() =>
  props.layout.machines.flatMap((box) =>
    (props.podsByNode.get(box.name) ?? []).flatMap(({ metadata: { uid = '' } }, index) => {
      const endpoint = props.of.endpoints.get(uid)
      if (!endpoint) return []
      const { x, y, width, height } = box.podGrid ? podRect(box.podGrid, index) : box.rect
      // Small nodes and named pods stand in columns, so their lines come from the side.
      const end =
        !box.podGrid || index < box.podGrid.named ? { x: x - 3, y: y + height / 2 } : { x: x + width / 2, y: y - 2 }
      return [{ uid, ready: endpoint.ready, ...end }]
    }),
  ),
)
const summary = computed(() => {
  const all = [...props.of.endpoints]
  if (all.length === 0) return 'no endpoints'
  const ready = all.filter(([, each]) => each.ready).length
  const external = all.filter(([key, { address }]) => key === address).map(([address]) => address)
  return [
    counted(ready, 'ready endpoint'),
    ready < all.length && `${all.length - ready} not ready (dashed)`,
    external.length > 0 && `not pods: ${external.join(', ')}`,
    lines.value.length > linesMax && `${linesMax} drawn`,
  ]
    .filter(Boolean)
    .join(', ')
})
</script>

<template>
  <svg class="endpoints" aria-hidden="true">
    <g v-for="{ uid, ready, x, y } in lines.slice(0, linesMax)" :key="uid" :class="{ ready }">
      <path :d="`M${origin.x} ${origin.y}H${x}V${y}`" />
      <circle :cx="x" :cy="y" r="3" />
    </g>
  </svg>
  <p class="service clip" role="status" :style="{ left: `${origin.x}px`, top: `${origin.y}px` }">
    Service <b class="fact">{{ of.service }}</b> → {{ summary }}
  </p>
</template>

<style scoped>
.endpoints {
  position: absolute;
  z-index: 1;
  width: 100%;
  height: 100%;
  fill: var(--depth-1);
  pointer-events: none;
  stroke: var(--accent);
  stroke-linejoin: round;
  stroke-width: 1.6;
}
path {
  fill: none;
}
.ready {
  fill: var(--accent);
}
g:not(.ready) path {
  stroke-dasharray: 3 4;
}
.service {
  position: absolute;
  z-index: 3;
  max-width: 90%;
  padding: 1px 10px;
  border: 1px solid var(--accent);
  border-radius: 11px;
  background: var(--depth-chosen);
  font-size: var(--size-2);
  transform: translate(-50%, -50%);
}
</style>
