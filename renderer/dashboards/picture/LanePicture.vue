<script setup lang="ts" generic="Lane">
import { computed, ref, useTemplateRef, watch } from 'vue'
import { countText } from '../../../main/text/number.ts'
import PictureCard from './PictureCard.vue'
import type { Wire } from './wire.ts'

/** A lane for each object, through the same stages. The slot draws a lane's cells, each with a `data-anchor`. */
const props = defineProps<{
  label: string
  stages: readonly { readonly title: string; readonly text: string }[]
  /** The stages' widths, as a CSS grid's columns. */
  columns: string
  lanes: readonly Lane[]
  keyOf: (lane: Lane) => string
  wiresOf: (lane: Lane) => readonly Wire[]
  chosen: string | undefined
}>()
const pageSize = 30
const limit = ref(pageSize)
const shown = computed(() =>
  props.lanes.filter((lane, index) => index < limit.value || props.keyOf(lane) === props.chosen),
)
const list = useTemplateRef('list')
watch(
  [() => props.chosen, list],
  () => list.value?.querySelector('[aria-current=true].lane')?.scrollIntoView({ block: 'nearest' }),
  { flush: 'post' },
)
</script>

<template>
  <PictureCard :label="label" :wires="shown.flatMap(wiresOf)">
    <template #caption><slot name="caption" /></template>
    <div ref="list" class="lanes" :style="{ '--columns': columns }">
      <div class="lane stages">
        <p v-for="{ title, text } in stages" :key="title">
          <b>{{ title }}</b> <span class="second" data-part="explanation">{{ text }}</span>
        </p>
      </div>
      <div
        v-for="lane in shown"
        :key="keyOf(lane)"
        class="lane"
        role="group"
        :aria-label="keyOf(lane)"
        :aria-current="keyOf(lane) === chosen || undefined"
      >
        <slot :lane="lane" />
      </div>
      <button v-if="lanes.length > shown.length" class="button more" @click="limit += pageSize">
        Show more ({{ countText(lanes.length - shown.length) }} left)
      </button>
    </div>
  </PictureCard>
</template>

<style scoped>
.lanes {
  display: grid;
  grid-template-columns: var(--columns);
  align-content: center;
  gap: 2px clamp(18px, 4cqw, 56px);
  min-width: 520px;
}
.lane {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: center;
  padding: clamp(4px, 1.8cqh, 10px) var(--space-2);
  border: 1px solid transparent;
  border-radius: var(--radius-large);
}
.lane[aria-current] {
  border-color: var(--accent);
}
.stages {
  align-items: start;
}
.stages b {
  display: block;
  font-size: var(--size-lead);
  font-weight: 600;
}
.lane :deep(.tile) {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 2px;
  padding: 7px 12px;
  border-radius: var(--radius-large);
}
.lane :deep(.line) {
  display: flex;
  align-items: center;
  gap: 7px;
  min-width: 0;
  white-space: nowrap;
}
.lanes + :deep(.wires) {
  --hairline-strong: var(--wire);
}
.lane :deep(.tile.own) {
  border-color: var(--workload-0);
  background: color-mix(in srgb, var(--workload-0) 14%, var(--depth-1));
}
.more {
  justify-self: start;
}
@container picture (height < 260px) {
  .stages .second {
    display: none;
  }
}
</style>
