<script setup lang="ts">
import { computed, ref } from 'vue'
import { useDiscovery } from '../../../shared/api/discovery.ts'
import { rowKey, type GridRow, type PermissionGrid } from './permission-grid.ts'

/** Verbs by resources. The slot explains the chosen cell, under its row. */
const props = defineProps<{ grid: PermissionGrid; rows: readonly GridRow[] }>()
const discovery = useDiscovery()
const chosen = ref<{ row: string; verb: number }>()
const signs = { all: '✓', named: '◐', none: '·' }
const meanings = { all: 'allowed', named: 'named objects only', none: 'not allowed' }

const lines = computed(() =>
  props.rows.map((row) => {
    const { group, target } = row
    const plural = target.split('/')[0]
    const served = discovery.resources.find((each) => each.plural === plural && (group === '*' || each.group === group))
    const scope = served ? (served.namespaced ? '' : 'cluster-scoped') : plural === '*' ? '' : 'not served'
    return {
      key: rowKey(row),
      target,
      note: group === undefined ? 'URL' : [group === '*' ? 'all groups' : group, scope].filter(Boolean).join(', '),
      cells: props.grid.verbs.map((verb) => props.grid.cell(row, verb, served?.namespaced ?? true)),
    }
  }),
)
const isChosen = (row: string, verb: number): boolean => chosen.value?.row === row && chosen.value.verb === verb
</script>

<template>
  <table aria-label="Verbs by resources" :style="{ '--verbs': grid.verbs.length }">
    <thead>
      <tr>
        <th scope="col" class="label">Resource</th>
        <th v-for="verb in grid.verbs" :key="verb" scope="col" class="verb second">
          <span>{{ verb.replace('deletecollection', 'delete\u00adcollection') }}</span>
        </th>
      </tr>
    </thead>
    <tbody>
      <template v-for="{ key, target, note, cells } in lines" :key="key">
        <tr>
          <th scope="row">
            <span class="fact">{{ target }}</span> <span class="third word">{{ note }}</span>
          </th>
          <td v-for="({ allowed, request }, index) in cells" :key="index">
            <button
              class="cell"
              :class="allowed"
              :aria-label="`${request.verb} ${target}: ${meanings[allowed]}`"
              :aria-expanded="isChosen(key, index)"
              @click="chosen = isChosen(key, index) ? undefined : { row: key, verb: index }"
            >
              {{ signs[allowed] }}
            </button>
          </td>
        </tr>
        <tr v-if="chosen?.row === key && cells[chosen.verb]">
          <td :colspan="cells.length + 1"><slot :cell="cells[chosen.verb]!" /></td>
        </tr>
      </template>
    </tbody>
  </table>
  <p class="third">✓ allowed, ◐ named objects only. Select a cell for the reason.</p>
</template>

<style scoped>
table {
  width: 100%;
  border-collapse: collapse;
  table-layout: fixed;
}
thead {
  position: sticky;
  top: 0;
  background: var(--depth-1);
  vertical-align: bottom;
}
th {
  font-weight: 400;
  line-height: 1.2;
  text-align: left;
}
tbody tr {
  border-top: 1px solid var(--hairline);
}
td {
  padding: 2px 1px;
}
.verb {
  width: min(28px, 66cqw / var(--verbs));
  padding: 0 0 4px;
  text-align: center;
}
.verb span {
  text-align: left;
  vertical-align: bottom;
  white-space: nowrap;
  writing-mode: vertical-rl;
  rotate: 180deg;
}
.cell {
  width: 100%;
  height: 22px;
  border-radius: 3px;
  color: var(--text-third);
  text-align: center;
}
.all {
  background: var(--added-quiet);
  color: var(--added);
}
.named {
  background: var(--accent-quiet);
  color: var(--text);
}
.cell:hover,
.cell[aria-expanded='true'] {
  box-shadow: inset 0 0 0 1px var(--accent);
}
@container answer (min-width: 640px) {
  .verb {
    width: calc(74cqw / var(--verbs));
  }
  .verb span {
    white-space: normal;
    writing-mode: initial;
    rotate: none;
  }
}
</style>
