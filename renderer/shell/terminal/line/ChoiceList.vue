<script setup lang="ts">
import type { Terminal } from '@xterm/xterm'
import { computed, onMounted, onScopeDispose, ref, shallowRef, useId, useTemplateRef, watch, watchEffect } from 'vue'
import { countText } from '../../../../main/text/number.ts'
import type { EditedLine, ShownChoices } from '../../../../preload/contract/terminal-marks.ts'
import CellCard from '../cells/CellCard.vue'
import { editedCells, type Cells } from '../cells/cells.ts'

/** Draws Tab's list. The line editor owns it, so the pointer only presses keys. */
const props = defineProps<{ terminal: Terminal; line: EditedLine; list: ShownChoices }>()
/** The card's border and the padding before a label, in px. */
const indent = 15
/** How far a wheel turns for each row, in px. */
const wheelStep = 24
/** A longer label widens its column only while it is in sight. */
const usualLabelMax = 20
const id = useId()
const box = useTemplateRef('box')
const selected = computed(() => props.list.choices[(props.list.selected ?? -1) - props.list.first])
const isDescribed = computed(() => props.list.choices.some(({ description }) => description))
const scrolls = computed(() => props.list.total > props.list.choices.length)
const labelLength = computed(() =>
  Math.max(Math.min(props.list.labelLength, usualLabelMax), ...props.list.choices.map(({ label }) => label.length)),
)
const isSelectedCut = ref(false)

function findCells(): Cells {
  const cells = editedCells(props.terminal.buffer.active, props.line)
  return { ...cells, column: Math.max(0, cells.column - props.list.typedLength) }
}
const cells = shallowRef(findCells())

/** A key is on its way to the shell, so what is drawn may be gone by the time that a click arrives there. */
let isBehind = false
let turned = 0
const listeners = [
  props.terminal.onData(() => (isBehind = true)),
  props.terminal.onRender(() => (cells.value = findCells())),
]
onScopeDispose(() => listeners.forEach((listener) => listener.dispose()))
watch(
  () => props.line,
  () => {
    isBehind = false
    cells.value = findCells()
  },
)

function press(keys: string): void {
  if (!isBehind && keys !== '') props.terminal.input(keys)
}

function turn({ deltaY }: WheelEvent): void {
  turned += deltaY
  if (Math.abs(turned) < wheelStep) return
  const { selected: at = -1, total } = props.list
  if (turned > 0 ? at < total - 1 : at > 0) press(turned > 0 ? '\x1b[B' : '\x1b[A')
  turned = 0
}

function showSelected(): void {
  const row = box.value?.querySelector('[aria-selected=true]')
  isSelectedCut.value = [...(row?.children ?? [])].some((part) => part.scrollWidth > part.clientWidth)
  row?.scrollIntoView({ block: 'nearest' })
}
onMounted(showSelected)
watch(selected, showSelected, { flush: 'post' })

// The focus stays in the terminal's field, which tells a screen reader of the list.
watchEffect((onCleanup) => {
  const field = props.terminal.textarea
  if (!field || props.list.total === 0) return
  const attributes = {
    'aria-autocomplete': 'list',
    'aria-controls': id,
    ...(selected.value && { 'aria-activedescendant': `${id}-${props.list.selected}` }),
  }
  for (const [name, value] of Object.entries(attributes)) field.setAttribute(name, value)
  onCleanup(() => Object.keys(attributes).forEach((name) => field.removeAttribute(name)))
})
</script>

<template>
  <CellCard v-slot="{ side }" :terminal="terminal" :cells="cells" :indent="indent">
    <div
      class="choice-list"
      :class="[side, { described: isDescribed, scrolls }]"
      :style="{ '--label-length': labelLength }"
      @mousedown.prevent
      @wheel.passive="turn"
    >
      <p role="status" class="note unmatched">
        <template v-if="list.unmatched">
          Nothing matches <span class="choice-label">{{ list.unmatched }}</span>. The nearest choices come first.
        </template>
      </p>
      <div v-if="list.total > 0" :id="id" ref="box" role="listbox" aria-label="Choices">
        <div
          v-for="(choice, index) in list.choices"
          :id="`${id}-${list.first + index}`"
          :key="`${list.first + index} ${choice.label}`"
          role="option"
          :aria-selected="choice === selected"
          :aria-posinset="list.first + index + 1"
          :aria-setsize="list.total"
          :title="choice.description"
          @click="press(choice.keys)"
        >
          <span class="choice-label">{{ choice.label }}</span>
          <span v-if="isDescribed" class="description">{{ choice.description }}</span>
        </div>
      </div>
      <p role="status" class="note">
        <template v-if="list.total === 0">Tab has no choices here.</template>
        <template v-else-if="scrolls">
          {{ countText(list.total - list.choices.length) }} more. Type to narrow the list.
        </template>
      </p>
      <!-- It stands on the side away from the line, so that no row moves when it appears. -->
      <p v-if="selected && isSelectedCut" class="whole" aria-hidden="true">
        <span class="choice-label">{{ selected.label }}</span> {{ selected.description }}
      </p>
    </div>
  </CellCard>
</template>

<style scoped>
.choice-list {
  display: flex;
  flex-direction: column;
  max-width: min(660px, 100vw - 18px);
  padding: 6px;
  cursor: default;
  user-select: none;
}
/* Descriptions that scroll into sight do not change its width. */
.described.scrolls {
  width: 660px;
}
[role='option'] {
  display: flex;
  gap: var(--space-5);
  align-items: baseline;
  padding: 2px var(--space-2);
  border-radius: var(--radius);
  cursor: pointer;
}
[role='option'] > span {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
[role='option']:hover {
  background: var(--depth-hover);
}
[role='option'][aria-selected='true'] {
  outline: 1px solid var(--accent);
  outline-offset: -1px;
  background: var(--depth-chosen);
}
.choice-label {
  font-family: var(--face-facts);
  font-variant-ligatures: none;
  white-space: pre-wrap;
}
.described [role='option'] .choice-label {
  flex: none;
  width: calc(var(--label-length) * 1ch + 2px);
  max-width: 56ch;
}
.description {
  flex: 1;
  color: var(--text-second);
}
[aria-selected='true'] .description {
  color: var(--text);
}
.note,
.whole {
  margin: 0;
  padding: 2px var(--space-2);
}
.note {
  color: var(--text-second);
}
.unmatched {
  overflow-wrap: anywhere;
}
.note:empty {
  padding: 0;
}
.whole {
  contain: inline-size;
  margin-top: var(--space-1);
  padding-top: 6px;
  border-top: 1px solid var(--hairline-strong);
  overflow-wrap: anywhere;
}
.whole .choice-label {
  margin-right: var(--space-2);
}
.above .whole {
  order: -1;
  margin: 0 0 var(--space-1);
  padding-block: 2px 6px;
  border-top: 0;
  border-bottom: 1px solid var(--hairline-strong);
}
</style>
