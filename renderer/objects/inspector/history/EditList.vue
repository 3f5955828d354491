<script setup lang="ts">
import { computed } from 'vue'
import { ageText, clockText } from '../../../../main/text/time.ts'
import type { LifeEdit } from '../../../../preload/contract/life.ts'
import { useTime } from '../../../shared/stores/time.ts'
import ChangeDiff from '../../diagnosis/ChangeDiff.vue'
import { differences } from './object-diff.ts'

/** The diffs of an object's labels and spec. Who made them is not known. */
const props = defineProps<{ edits: readonly LifeEdit[] }>()
const time = useTime()
const entries = computed(() => props.edits.map((edit) => ({ ...edit, fields: differences(edit.before, edit.after) })))
</script>

<template>
  <ol v-if="entries.length > 0" aria-label="Changes, newest first">
    <li v-for="({ time: at, revision, fields }, index) in entries" :key="index">
      <p class="second">
        <span class="fact">{{ clockText(at) }}</span> · {{ ageText(Math.max(0, time.second - at)) }} ago
        <template v-if="revision"> · from {{ revision }}</template>
      </p>
      <ChangeDiff :change="{ fields }" />
    </li>
  </ol>
  <p v-else class="third">No change of its labels or spec is known.</p>
</template>

<style scoped>
ol {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3);
  margin: 0;
  padding: 0;
  list-style: none;
}
li {
  overflow-wrap: anywhere;
}
</style>
