<script setup lang="ts">
import { clockText } from '../../../../main/text/time.ts'
import type { TimeScale } from './time-scale.ts'

defineProps<{ scale: TimeScale }>()
</script>

<template>
  <div class="axis third" data-part="revisions">
    <span v-for="{ time, percent } in scale.ticks" :key="percent" class="tick" :style="{ left: `${percent}%` }">
      {{ clockText(time) }}
    </span>
    <span
      v-for="percent in scale.cuts"
      :key="percent"
      class="cut"
      title="A quiet period, drawn shorter"
      :style="{ left: `${percent}%` }"
    />
    <span class="last">now</span>
  </div>
</template>

<style scoped>
.axis {
  position: relative;
  height: 15px;
  container: axis / inline-size;
  border-top: 1px solid var(--hairline-strong);
}
span {
  position: absolute;
  top: 0;
}
.tick {
  padding-left: 2px;
  border-left: 1px solid var(--hairline-strong);
}
.last {
  right: 0;
}
.cut {
  top: -4px;
  width: 5px;
  height: 7px;
  border-inline: 1px solid var(--text-third);
  background: var(--depth-1);
  transform: translateX(-50%) skewX(-25deg);
}
@container axis (width < 240px) {
  .tick ~ .tick {
    display: none;
  }
}
</style>
