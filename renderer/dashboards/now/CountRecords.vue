<script setup lang="ts" generic="Label extends string">
import { counted, countText } from '../../../main/text/number.ts'
import { clockText } from '../../../main/text/time.ts'
import type { TallyRow } from '../../../preload/contract/tally.ts'
import { openTraceOf } from '../../shared/stores/open-trace.ts'
import { groupOf, groupsOf } from './counts.ts'

/** The records behind a count, with their repeats. They stay as they were on opening, so no line moves under the pointer. */
const props = defineProps<{
  rows: readonly TallyRow<Label>[]
  label: string
  describe: (row: TallyRow<Label>) => string
}>()
const emit = defineEmits<{ leave: [] }>()
const linesMax = 100
const groups = groupsOf(props.rows, props.describe)
const lines = groups.slice(0, linesMax).map(({ key, count, rows }) => ({
  key,
  count,
  last: rows.reduce((a, b) => (b.lastAt > a.lastAt ? b : a)),
}))
const rest = groupOf(groups.slice(linesMax).flatMap(({ rows }) => rows))

function follow(spanId: number): void {
  emit('leave')
  openTraceOf(spanId)
}
</script>

<template>
  <strong>{{ label }}</strong>
  <span class="lines" role="list">
    <span v-for="{ key, count, last } in lines" :key="key" class="line" role="listitem">
      <span class="times">{{ countText(count) }} ×</span>
      <span class="selectable">{{ key }}</span>
      <button v-if="last.spanId" class="last" title="Open the trace of the last one" @click="follow(last.spanId)">
        {{ clockText(last.lastAt) }}
      </button>
      <span v-else class="second">{{ clockText(last.lastAt) }}</span>
    </span>
    <span v-if="rest.count > 0" class="line second" role="listitem">
      <span class="times">{{ countText(rest.count) }} ×</span>
      <span>in {{ counted(groups.length - linesMax, 'more line') }}</span>
    </span>
  </span>
</template>

<style scoped>
.lines {
  display: grid;
  grid-template-columns: max-content minmax(0, 1fr) max-content;
  gap: 2px var(--space-2);
  width: 100%;
  font-variant-numeric: tabular-nums;
}
.line {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: baseline;
}
.times {
  text-align: right;
}
.last {
  min-height: 24px;
  color: var(--accent-text);
}
.last:hover {
  text-decoration: underline;
}
</style>
