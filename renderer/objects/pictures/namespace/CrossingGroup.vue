<script setup lang="ts">
import MoreItems from '../../../shared/design/MoreItems.vue'
import { crossingText, type Crossing } from './crossing.ts'
import CrossingRow from './CrossingRow.vue'

/** The first `count` crossings of one sort. Its three columns are its parent's: outside, the edge and inside. */
defineProps<{
  title: string
  crossings: readonly Crossing[] | undefined
  count: number
}>()
const listedMax = 200
</script>

<template>
  <section class="group" :aria-label="title" :title="title">
    <p class="heading">
      {{ title }}
      <small v-if="!crossings">not read yet</small>
      <MoreItems
        v-else
        :count="crossings.length - count"
        :text="`+${crossings.length - count}`"
        :label="`More ${title.toLowerCase()}`"
        :items="crossings.slice(count, listedMax).map(crossingText)"
      />
    </p>
    <ul>
      <CrossingRow v-for="(crossing, index) in crossings?.slice(0, count)" :key="index" :crossing="crossing" />
    </ul>
  </section>
</template>

<style scoped>
.group {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: start;
  grid-template-rows: auto 1fr;
  padding-block: var(--group-padding, 2px);
  border-top: 1px solid var(--hairline);
}
.heading {
  grid-column: 1 / 3;
  line-height: 1.1;
}
.heading > span {
  margin-left: 4px;
  font-weight: 400;
}
ul {
  display: grid;
  grid-column: 2 / -1;
  grid-template-columns: subgrid;
  align-self: stretch;
  align-content: space-evenly;
  row-gap: var(--crossing-gap, 0);
}
</style>
