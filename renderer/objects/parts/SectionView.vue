<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { countText } from '../../../main/text/number.ts'
import FieldHelp from './FieldHelp.vue'
import FieldLabel from './FieldLabel.vue'
import LabelledMeter from './LabelledMeter.vue'
import type { Bar, Fact, Label, Section } from './section.ts'
import { isPresent } from './value.ts'
import ValueView from './ValueView.vue'

const props = defineProps<{ section: Section }>()
const limit = ref(props.section.type === 'table' ? 12 : 30)
const open = shallowRef<Label>()

const entries = computed((): readonly (Fact | Bar)[] => {
  const { section } = props
  if (section.type === 'table') return []
  const all = section.type === 'bars' ? section.bars : section.facts.filter(({ value }) => isPresent(value))
  return all.slice(0, limit.value)
})
const grid = computed(() => {
  if (props.section.type !== 'table') return undefined
  const rows = props.section.rows(limit.value)
  const isUsed = (_: unknown, index: number): boolean => rows.some((row) => isPresent(row[index]))
  return { columns: props.section.columns.filter(isUsed), rows: rows.map((row) => row.filter(isUsed)) }
})
const tabStop = computed(() => (grid.value?.columns ?? entries.value).find(({ field }) => field))

/** A section's labels are one tab stop, and the arrow keys move among them. */
function moveFocus(event: KeyboardEvent): void {
  const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key]
  const labels = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('[data-field]')]
  const index = labels.indexOf(event.target as HTMLElement)
  if (!step || index < 0) return
  labels[index + step]?.focus()
  event.preventDefault()
}
</script>

<template>
  <section class="part" role="group" :aria-label="section.title || 'Summary'" @keydown.exact="moveFocus">
    <h2 v-if="section.title">
      {{ section.title
      }}<span v-if="grid && !section.uncounted && section.count > 3" class="third">{{ countText(section.count) }}</span>
    </h2>
    <p v-if="section.note" class="second note">{{ section.note }}</p>
    <p v-if="section.count === 0" class="second">{{ section.empty }}</p>
    <template v-else-if="grid">
      <FieldHelp v-if="open?.field" :key="open.field" :field="open.field" />
      <table>
        <thead :class="{ 'visually-hidden': section.headless }">
          <tr>
            <th v-for="column in grid.columns" :key="column.label" scope="col">
              <FieldLabel v-model="open" :of="column" :tab-stop="column === tabStop" />
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(row, index) in grid.rows" :key="index">
            <td
              v-for="(cell, column) in row"
              :key="column"
              :class="{ short: typeof cell !== 'object' && String(cell).length < 16 }"
            >
              <ValueView :value="cell" />
            </td>
          </tr>
        </tbody>
      </table>
    </template>
    <dl v-else :class="{ stacked: section.stacked }">
      <template v-for="entry in entries" :key="entry.label">
        <dt><FieldLabel v-model="open" :of="entry" :tab-stop="entry === tabStop" /></dt>
        <dd v-if="'value' in entry"><ValueView :value="entry.value" /></dd>
        <dd v-else><LabelledMeter :bar="entry" /></dd>
        <dd v-if="entry.field && open?.label === entry.label" class="across"><FieldHelp :field="entry.field" /></dd>
      </template>
    </dl>
    <button v-if="section.count > limit" class="more" @click="limit += 100">
      Show more ({{ countText(section.count - limit) }} left)
    </button>
  </section>
</template>

<style scoped>
.part {
  min-width: 0;
  overflow-wrap: anywhere;
}
h2 {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  margin-bottom: 5px;
}
h2 span {
  font-weight: 400;
}
h2::after {
  content: '';
  flex: 1;
  border-top: 1px solid var(--hairline);
}
.note {
  margin-bottom: 5px;
}
dl {
  display: grid;
  grid-template-columns: clamp(96px, 34%, 170px) minmax(0, 1fr);
  align-items: baseline;
  gap: 3px var(--space-2);
}
dt,
th {
  color: var(--text-third);
}
.stacked > *,
dd:has(> .block),
.across {
  grid-column: 1 / -1;
}
.stacked dt {
  user-select: text;
}
.stacked dd:not(:last-child) {
  margin-bottom: 4px;
}
table {
  width: 100%;
  border-collapse: collapse;
}
th {
  font-weight: 400;
  text-align: left;
  overflow-wrap: normal;
}
th,
td {
  padding: 3px var(--space-2) 3px 0;
  vertical-align: baseline;
}
tr > :last-child {
  padding-right: 0;
}
tr + tr {
  border-top: 1px solid var(--hairline);
}
td:has(> .kind) {
  width: 36%;
}
td:has(time) {
  min-width: 88px;
}
.short {
  white-space: nowrap;
}
.more {
  margin-top: 3px;
  color: var(--accent-text);
}
</style>
