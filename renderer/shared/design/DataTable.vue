<script setup lang="ts" generic="T">
import { computed, nextTick, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { onResize } from './on-resize.ts'
import { columnWidths, gapsOf, gridTemplate, sorted, type DataColumn, type Sorting } from './data-table.ts'
import FittedName from './FittedName.vue'
import StateMark from './StateMark.vue'
import { pressesKeyOf } from './keys.ts'
import { vDraws, type Drawn } from './v-draws.ts'

/** A virtualised table with arrow-key navigation. Keeps its order and scroll position when the data changes. */
const props = defineProps<{
  label: string
  columns: readonly DataColumn<T>[]
  rows: readonly T[]
  rowKey: (row: T) => string
  chosen?: string | undefined
  /** The object that a row stands for, which the terminal can light. */
  objectOf?: (row: T) => Drawn
}>()
const emit = defineEmits<{ choose: [row: T]; menu: [row: T, event: MouseEvent] }>()
/** Keys of the checked rows. Rows have checkboxes only if this is given. */
const checked = defineModel<ReadonlySet<string> | undefined>('checked')

const checkboxPx = 22
const rowHeight = 28
const overscan = 8
const sampleMax = 400

const scroller = useTemplateRef('scroller')
const ruler = useTemplateRef('ruler')
const scrollTop = ref(0)
const viewHeight = ref(600)
/** The row width in characters, excluding gaps. */
const availableWidth = ref(0)
const sorting = shallowRef<Sorting>()
const cursor = ref(-1)
const widths = shallowRef<readonly number[]>([])

const ordered = computed(() => sorted(props.rows, props.columns, sorting.value))
const first = computed(() => Math.max(0, Math.floor(scrollTop.value / rowHeight) - overscan))
const last = computed(() =>
  Math.min(ordered.value.length, Math.ceil((scrollTop.value + viewHeight.value) / rowHeight) + overscan),
)
const shown = computed(() =>
  ordered.value
    .slice(first.value, last.value)
    .map((row, index) => ({ row, index: first.value + index, key: props.rowKey(row) })),
)
const shownRows = computed(() => shown.value.map(({ row }) => row))
const grid = computed(() => gridTemplate(props.columns, widths.value, availableWidth.value))

watch(
  () => props.columns.map((column) => column.title).join('|'),
  () => {
    widths.value = []
    sorting.value = undefined
    cursor.value = -1
    scroller.value?.scrollTo(0, 0)
  },
)
watch(
  // A cell's text can also grow with the clock, as an age does, or scroll into view from beyond the sample.
  [() => props.rows, () => props.columns, () => columnWidths(shownRows.value, props.columns, []).join()],
  () =>
    (widths.value = columnWidths([...props.rows.slice(0, sampleMax), ...shownRows.value], props.columns, widths.value)),
  { immediate: true },
)

/** A long name, or a name after a word or two, as in "Created pod: web-0". Other prose is cut at its end. */
const isName = (column: DataColumn<T>, row: T): boolean =>
  !column.words && !column.whole && /^\S{15,}$|^(\S+ ){1,2}[^\s-]+-\S+$/.test(column.text(row))

function onScroll(): void {
  scrollTop.value = scroller.value!.scrollTop
  // A hidden table has no height, and keeps its rows.
  viewHeight.value = scroller.value!.clientHeight || viewHeight.value
}

function sortBy(column: number): void {
  const now = sorting.value
  sorting.value =
    now?.column !== column ? { column, descending: false } : now.descending ? undefined : { column, descending: true }
}

const allChecked = computed(
  () => props.rows.length > 0 && props.rows.every((row) => checked.value?.has(props.rowKey(row))),
)

function toggleAll(): void {
  checked.value = new Set(allChecked.value ? [] : props.rows.map(props.rowKey))
}

/** With `extend`, applies the same change to all rows from the cursor to `index`. */
function toggle(index: number, extend = false): void {
  if (index < 0 || index >= ordered.value.length) return
  const next = new Set(checked.value)
  const change = next.has(props.rowKey(ordered.value[index]!)) ? 'delete' : 'add'
  const from = extend && cursor.value >= 0 ? cursor.value : index
  for (const row of ordered.value.slice(Math.min(from, index), Math.max(from, index) + 1))
    next[change](props.rowKey(row))
  cursor.value = index
  checked.value = next
}

function keydown(event: KeyboardEvent): void {
  if (event.target !== event.currentTarget) return
  const page = Math.max(1, Math.floor(viewHeight.value / rowHeight) - 2)
  const steps: Readonly<Record<string, number>> = {
    ArrowDown: 1,
    ArrowUp: -1,
    PageDown: page,
    PageUp: -page,
    Home: -Infinity,
    End: Infinity,
  }
  const step = steps[event.key]
  if (event.key === 'Enter' && ordered.value[cursor.value] !== undefined) emit('choose', ordered.value[cursor.value]!)
  else if (checked.value && event.key === ' ') toggle(cursor.value)
  else if (checked.value && pressesKeyOf('table.selectAll', event)) toggleAll()
  else if (step === undefined || event.ctrlKey || event.metaKey || event.altKey) return
  else {
    cursor.value = Math.max(0, Math.min(ordered.value.length - 1, cursor.value + step))
    void nextTick(() => {
      const element = scroller.value!
      const top = cursor.value * rowHeight
      if (top < element.scrollTop) element.scrollTop = top
      else if (top + rowHeight * 2 > element.scrollTop + element.clientHeight)
        element.scrollTop = top + rowHeight * 2 - element.clientHeight
    })
  }
  event.preventDefault()
}

function choose(row: T, index: number): void {
  cursor.value = index
  emit('choose', row)
}

/** The menu key sends its event to the table, and means the cursor's row. */
function cursorMenu(event: MouseEvent): void {
  const row = ordered.value[cursor.value]
  if (row !== undefined) emit('menu', row, event)
}

const rulerCharacters = 100
function measure(): void {
  if (!scroller.value) return
  onScroll()
  const characterPx = (ruler.value?.offsetWidth ?? 0) / rulerCharacters
  const width = scroller.value.clientWidth - (checked.value ? checkboxPx : 0)
  availableWidth.value = characterPx > 0 ? Math.max(1, (width - gapsOf(props.columns.length)) / characterPx) : 0
}
onResize(() => [scroller.value], measure)
watch(() => props.columns.length, measure)
</script>

<template>
  <div class="data-table" :class="{ checkable: checked }">
    <div
      ref="scroller"
      class="table"
      role="grid"
      tabindex="0"
      :aria-label="label"
      :aria-rowcount="ordered.length + 1"
      :aria-activedescendant="cursor >= first && cursor < last ? `row-${label}-${cursor}` : undefined"
      @scroll.passive="onScroll"
      @keydown="keydown"
      @contextmenu.self="cursorMenu"
    >
      <i ref="ruler" class="ruler" aria-hidden="true" />
      <div
        class="row head"
        role="row"
        aria-rowindex="1"
        :style="{ gridTemplateColumns: grid.template, minWidth: grid.minWidth }"
      >
        <div
          v-for="(column, index) in columns"
          :key="column.title"
          role="columnheader"
          :aria-sort="sorting?.column !== index ? 'none' : sorting.descending ? 'descending' : 'ascending'"
          :class="column.align"
        >
          <input
            v-if="checked && index === 0"
            type="checkbox"
            aria-label="Select all"
            :checked="allChecked"
            @change="toggleAll"
          />
          <button :title="column.hint" @click="sortBy(index)">
            {{ column.title
            }}<span v-if="sorting?.column === index" aria-hidden="true">{{ sorting.descending ? ' ↓' : ' ↑' }}</span>
          </button>
        </div>
      </div>
      <div role="rowgroup" class="rows" :style="{ height: `${ordered.length * rowHeight}px`, minWidth: grid.minWidth }">
        <div
          v-for="entry in shown"
          :id="`row-${label}-${entry.index}`"
          :key="entry.key"
          v-draws="objectOf?.(entry.row)"
          class="row"
          :class="{ chosen: entry.key === chosen, cursor: entry.index === cursor }"
          role="row"
          :aria-rowindex="entry.index + 2"
          :aria-selected="entry.key === chosen"
          :style="{ gridTemplateColumns: grid.template, transform: `translateY(${entry.index * rowHeight}px)` }"
          @click="choose(entry.row, entry.index)"
          @contextmenu="emit('menu', entry.row, $event)"
        >
          <div
            v-for="(column, position) in columns"
            :key="column.title"
            role="gridcell"
            class="clip"
            :class="[
              column.align,
              { ends: isName(column, entry.row) },
              column.words ? '' : 'fact',
              column.tone?.(entry.row),
            ]"
            :title="column.text(entry.row).length > 12 ? column.text(entry.row) : undefined"
          >
            <input
              v-if="checked && position === 0"
              type="checkbox"
              tabindex="-1"
              aria-label="Select"
              :checked="checked.has(entry.key)"
              @click.stop="toggle(entry.index, $event.shiftKey)"
            />
            <StateMark
              v-if="column.mark?.(entry.row)"
              :mark="column.mark(entry.row)!"
              :size="10"
              class="state"
            /><FittedName v-if="isName(column, entry.row)" :name="column.text(entry.row)" /><template v-else>{{
              column.text(entry.row)
            }}</template>
          </div>
        </div>
      </div>
    </div>
    <div v-if="rows.length === 0" class="nothing"><slot name="empty" /></div>
  </div>
</template>

<style scoped>
.data-table {
  position: relative;
  flex: 1;
  /* The heading and two rows. With less room, what is around the table scrolls. */
  min-height: 84px;
  height: 100%;
}
.nothing {
  position: absolute;
  inset: 28px 0 0;
  overflow: auto;
}
.nothing :deep(.empty) {
  height: auto;
  min-height: 0;
  padding: var(--space-4);
}
.table {
  position: relative;
  height: 100%;
  overflow: auto;
}
.ruler {
  position: absolute;
  width: 100ch;
  height: 0;
  overflow: hidden;
  font: var(--size-text) var(--face-facts);
  visibility: hidden;
}
.table:focus-visible {
  outline-offset: -2px;
}
.rows {
  position: relative;
  font: var(--size-text) var(--face-facts);
}
.row {
  display: grid;
  gap: 16px;
  align-items: center;
  height: 28px;
  padding: 0 var(--space-3);
  border-bottom: 1px solid color-mix(in srgb, var(--hairline) 60%, transparent);
  font-family: var(--face-facts);
}
.checkable .row {
  padding-left: calc(var(--space-3) + 22px);
}
input {
  position: absolute;
  top: 7px;
  left: var(--space-3);
  margin: 0;
  accent-color: var(--accent);
}
.rows .row {
  position: absolute;
  top: 0;
  left: 0;
  width: 100%;
}
.rows .row:hover {
  background: var(--depth-hover);
}
.table:focus-visible .cursor {
  background: var(--depth-hover);
  box-shadow: inset 2px 0 var(--accent);
}
.rows .row.chosen {
  background: var(--depth-chosen);
  box-shadow: inset 2px 0 var(--accent);
}
.head {
  position: sticky;
  z-index: 2;
  top: 0;
  border-bottom-color: var(--hairline);
  background: var(--depth-1);
}
.head button {
  color: var(--text-third);
  font: 500 var(--size-text) / 28px var(--face-words);
  white-space: nowrap;
}
.head button:hover {
  color: var(--text);
}
.right {
  text-align: right;
}
.words,
[role='gridcell']:not(.fact) {
  font-family: var(--face-words);
}
.ends {
  display: flex;
  align-items: center;
  white-space: pre;
}
.ends .state {
  flex: none;
}
.failed {
  color: var(--danger);
}
.quiet {
  color: var(--text-third);
}
.state {
  display: inline-block;
  margin-right: 8px;
  vertical-align: -1px;
}
</style>
