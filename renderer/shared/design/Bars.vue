<script setup lang="ts">
import { computed } from 'vue'
import { countText } from '../../../main/text/number.ts'

/** A bar chart, sorted by descending value. */
const props = defineProps<{ items: readonly { readonly label: string; readonly value: number }[]; most?: number }>()
const shown = computed(() => [...props.items].sort((a, b) => b.value - a.value).slice(0, props.most ?? 12))
const top = computed(() => Math.max(1, ...shown.value.map((item) => item.value)))
</script>

<template>
  <ul class="bars">
    <li v-for="item in shown" :key="item.label">
      <i :style="{ width: `${(item.value / top) * 100}%` }" />
      <span class="fact clip">{{ item.label }}</span>
      <span class="fact third">{{ countText(item.value) }}</span>
    </li>
  </ul>
</template>

<style scoped>
.bars {
  padding: 6px;
}
li {
  position: relative;
  display: flex;
  justify-content: space-between;
  gap: 10px;
  height: 24px;
  padding: 0 7px;
  line-height: 24px;
}
i {
  position: absolute;
  inset: 2px auto 2px 0;
  border-radius: 4px;
  background: color-mix(in srgb, var(--accent) 12%, transparent);
}
span {
  position: relative;
}
</style>
