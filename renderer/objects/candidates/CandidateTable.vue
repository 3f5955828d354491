<script setup lang="ts">
import { computed, ref } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { keyOf } from '../../../main/explain/objects/object.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import MoreItems from '../../shared/design/MoreItems.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { countText } from '../../../main/text/number.ts'
import { groupCandidates, type Candidate, type Outcome } from './candidate.ts'

/** "Why not this one?": each candidate of a selection, with the reason for its result. Equal ones share a row. */
const props = defineProps<{
  /** What the candidates are, such as "Pod". */
  noun: string
  candidates: readonly Candidate[]
}>()
const marks: Readonly<Record<Outcome, HealthMark>> = { chosen: 'running', held: 'pending', rejected: 'unknown' }
const namesPerRow = 3
const namesListedMax = 200
const rowsStep = 12
const searchFrom = 10

const query = ref('')
const rowsMax = ref(rowsStep)
const spansNamespaces = computed(() =>
  props.candidates.some(({ reference }) => reference.namespace !== props.candidates[0]?.reference.namespace),
)
const groups = computed(() => {
  const part = query.value.trim().toLowerCase()
  return groupCandidates(props.candidates.filter(({ reference }) => reference.name.includes(part)))
})
</script>

<template>
  <div class="candidates" data-part="candidates">
    <input
      v-if="candidates.length >= searchFrom || query"
      v-model="query"
      class="field"
      type="search"
      aria-label="Find a candidate by name"
      placeholder="Why not this one? Type a name"
    />
    <table v-if="groups.length" aria-label="Candidates">
      <thead>
        <tr class="second">
          <th>{{ noun }}</th>
          <th>Result</th>
          <th>Reason</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="group in groups.slice(0, rowsMax)" :key="keyOf(group.references[0]!)" :data-outcome="group.outcome">
          <td class="names">
            <ObjectLink
              v-for="each in group.references.slice(0, namesPerRow)"
              :key="keyOf(each)"
              :reference="each"
              :qualified="spansNamespaces"
            />
            <MoreItems :count="group.references.length - namesPerRow" label="With the same reason">
              <ObjectLink
                v-for="each in group.references.slice(namesPerRow, namesListedMax)"
                :key="keyOf(each)"
                :reference="each"
                :qualified="spansNamespaces"
              />
              <span v-if="group.references.length > namesListedMax" class="third">Type a name to find the others.</span>
            </MoreItems>
          </td>
          <td class="result">
            <StateMark :mark="group.mark ?? marks[group.outcome]" :size="10" :label="group.outcome" />{{ group.result }}
          </td>
          <td class="reason selectable">
            {{ group.reason }}
            <ObjectLink
              v-if="group.responsible"
              :reference="group.responsible"
              :text="`Look closer at ${group.responsible.name}`"
            />
          </td>
        </tr>
      </tbody>
    </table>
    <p v-else-if="query" class="second">No candidate has such a name.</p>
    <button v-if="groups.length > rowsMax" class="more" @click="rowsMax += 4 * rowsStep">
      Show more ({{ countText(groups.length - rowsMax) }})
    </button>
  </div>
</template>

<style scoped>
.candidates {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-1);
  container: candidates / inline-size;
}
table,
thead,
tbody {
  display: block;
}
tr {
  display: grid;
  grid-template-columns: min(28%, 320px) min(18%, 150px) minmax(0, 1fr);
  align-items: baseline;
  gap: 1px var(--space-3);
  padding: 3px 0;
  border-bottom: 1px solid var(--hairline);
}
th {
  text-align: left;
}
.names {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  justify-items: start;
}
.result {
  display: flex;
  align-items: baseline;
  gap: 5px;
}
.reason {
  overflow-wrap: anywhere;
}
.more {
  justify-self: start;
  color: var(--accent-text);
}
@container candidates (width < 480px) {
  thead {
    display: none;
  }
  tr {
    grid-template-columns: minmax(0, 1fr) auto;
  }
  .reason {
    grid-column: 1 / -1;
    color: var(--text-second);
  }
}
</style>
