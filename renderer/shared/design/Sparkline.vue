<script setup lang="ts">
import { computed } from 'vue'

/** A sparkline, newest value on the right. Stretches to its container. */
const props = defineProps<{ values: readonly number[]; colour?: string }>()
const width = 100
const height = 24

const line = computed(() => {
  const values = props.values.slice(0, -1)
  const top = Math.max(4, ...values)
  const step = width / Math.max(1, values.length - 1)
  return values
    .map(
      (value, index) =>
        `${index === 0 ? 'M' : 'L'}${(index * step).toFixed(1)} ${(height - 1 - (value / top) * (height - 3)).toFixed(1)}`,
    )
    .join('')
})
</script>

<template>
  <svg
    class="spark"
    :viewBox="`0 0 ${width} ${height}`"
    preserveAspectRatio="none"
    aria-hidden="true"
    :style="{ color: colour ?? 'var(--text-third)' }"
  >
    <template v-if="line">
      <path :d="`${line}L${width} ${height}L0 ${height}Z`" fill="currentColor" opacity="0.1" />
      <path
        :d="line"
        fill="none"
        stroke="currentColor"
        stroke-width="1.2"
        vector-effect="non-scaling-stroke"
        opacity="0.75"
      />
    </template>
  </svg>
</template>

<style scoped>
.spark {
  display: block;
  width: 100%;
  height: 100%;
}
</style>
