<script setup lang="ts">
import './report-columns.css'

/** One card in a `.report-columns` row. `share` is its part of the width. */
defineProps<{
  title: string
  share: number
  note?: string | undefined
  tone?: 'lit' | 'broken' | 'missing' | undefined
}>()
</script>

<template>
  <div :style="{ '--share': share }">
    <div class="tile selectable" :class="tone" role="group" :aria-label="title" tabindex="0">
      <h2 class="heading clip">
        {{ title }} <small>{{ note }}</small>
      </h2>
      <slot />
    </div>
  </div>
</template>

<style scoped>
.tile {
  position: relative;
  height: 100%;
  overflow: auto;
  overflow-wrap: anywhere;
}
h2 {
  margin-bottom: 2px;
}
</style>
