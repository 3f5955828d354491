<script setup lang="ts">
import { clockText } from '../../../../main/text/time.ts'
import type { TimeScale } from './time-scale.ts'

defineProps<{ scale: TimeScale }>()
</script>

<template>
  <div class="axis third" data-part="revisions">
    <span
      v-for="({ time, percent }, index) in scale.ticks"
      :key="percent"
      class="tick"
      :style="{ left: `${percent}%`, '--next': `${scale.ticks[index + 1]?.percent ?? 100}%` }"
    >
      <time>{{ clockText(time) }}</time>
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
  border-top: 1px solid var(--hairline-strong);
}
span {
  position: absolute;
  top: 0;
}
/* A tick reaches to the next one, or to "now", and keeps its time only if that fits. */
.tick {
  right: max(100% - var(--next), 4ch);
  height: 1lh;
  container: tick / inline-size;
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
@container tick (width < 7.5ch) {
  time {
    display: none;
  }
}
</style>
