<script setup lang="ts">
import { computed } from 'vue'
import { nothing } from '../../../../main/api/machinery/labels.ts'
import CandidateTable from '../../candidates/CandidateTable.vue'
import { unselected } from '../../candidates/labels.ts'
import { typeFrom } from '../../../../main/explain/objects/relations/object-reader.ts'
import type { Relations } from '../../relations/relations.ts'
import { queryText } from '../../../../main/explain/objects/relations/selectors.ts'

/** The nearest misses of a selector that matches nothing. */
const props = defineProps<{ unmatched: NonNullable<Relations['unmatched']> }>()
const kind = computed(() => typeFrom(props.unmatched.query.type).kind)
const candidates = computed(() => {
  const { query, nearest } = props.unmatched
  const objects = nearest.map(({ object }) => object)
  return unselected(query.selectors[0] ?? nothing, objects)
})
</script>

<template>
  <section role="group" aria-label="Selects nothing">
    <h2>Selects nothing</h2>
    <p class="second">
      No {{ kind }} matches {{ queryText(unmatched.query) || 'the selector' }}.
      {{ candidates.length ? 'These come nearest.' : `There is no ${kind} to compare it with.` }}
    </p>
    <CandidateTable :noun="kind" :candidates="candidates" />
  </section>
</template>

<style scoped>
section {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 5px;
  overflow-wrap: anywhere;
}
</style>
