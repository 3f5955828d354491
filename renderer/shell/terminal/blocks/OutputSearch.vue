<script setup lang="ts">
import { ChevronDown, ChevronUp } from '@lucide/vue'
import type { Terminal } from '@xterm/xterm'
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import { countText } from '../../../../main/text/number.ts'
import { cellsOf, type BufferLine } from '../cells/buffer-lines.ts'
import { partsInSight, screenOf } from '../cells/cells.ts'
import { findMatches } from './output-search.ts'

/** Searches an opened output. xterm.js's own search stops counting at 1,000, and decorates matches out of sight too. */
const props = defineProps<{ terminal: Terminal; lines: readonly BufferLine[] }>()
const { terminal } = props
const field = useTemplateRef('field')
const query = ref('')
const index = ref(0)
const top = ref(0)
const matches = computed(() => findMatches(props.lines, query.value))
const count = computed(() => {
  const { length } = matches.value
  return length > 0 ? `${countText(index.value + 1)} of ${countText(length)}` : query.value && 'No results'
})
terminal.onScroll(() => (top.value = terminal.buffer.normal.viewportY))

/** A box for each row of each match in sight, in percent of the screen. */
const boxes = computed(() => {
  const { cols, rows } = terminal
  const percent = (part: number, whole: number): string => `${(100 * part) / whole}%`
  const from = matches.value.findIndex(({ line }) => line.lastRow >= top.value)
  const found = []
  for (let at = from; (matches.value[at]?.line.firstRow ?? Infinity) < top.value + rows; at++) {
    const match = matches.value[at]!
    const range = cellsOf(terminal.buffer.normal, match.line, match.at, query.value.length)
    for (const { row, left, right } of partsInSight(terminal, range)) {
      const style = {
        left: percent(left, cols),
        width: percent(right - left, cols),
        top: percent(row, rows),
        height: percent(1, rows),
      }
      found.push({ style, isCurrent: at === index.value })
    }
  }
  return found
})

function show(at: number): void {
  const { length } = matches.value
  if (length === 0) return
  index.value = (at + length) % length
  const match = matches.value[index.value]!
  const row = cellsOf(terminal.buffer.normal, match.line, match.at, 1).start.y - 1
  if (row < top.value || row >= top.value + terminal.rows)
    terminal.scrollToLine(Math.max(0, row - (terminal.rows >> 1)))
  void nextTick(() =>
    screenOf(terminal)?.querySelector('.current')?.scrollIntoView({ block: 'nearest', inline: 'nearest' }),
  )
}

watch(query, () =>
  show(
    Math.max(
      0,
      matches.value.findIndex(({ line }) => line.lastRow >= top.value),
    ),
  ),
)
watch(matches, ({ length }) => index.value >= length && (index.value = 0))
defineExpose({ focus: () => field.value?.select() })
</script>

<template>
  <div class="search" role="search">
    <input
      ref="field"
      v-model="query"
      class="field"
      type="text"
      placeholder="Find"
      aria-label="Search in the output"
      spellcheck="false"
      @keydown.enter.exact="show(index + 1)"
      @keydown.shift.enter.exact="show(index - 1)"
    />
    <span class="count second" role="status">{{ count }}</span>
    <button
      class="icon-button"
      aria-label="Previous match"
      title="Previous match (Shift+Enter)"
      data-repeats
      @click="show(index - 1)"
    >
      <ChevronUp :size="14" />
    </button>
    <button
      class="icon-button"
      aria-label="Next match"
      title="Next match (Enter)"
      data-repeats
      @click="show(index + 1)"
    >
      <ChevronDown :size="14" />
    </button>
    <Teleport v-if="boxes.length > 0" :to="screenOf(terminal)">
      <div v-for="(box, at) in boxes" :key="at" class="match" :class="{ current: box.isCurrent }" :style="box.style" />
    </Teleport>
  </div>
</template>

<style scoped>
.search {
  display: flex;
  align-items: center;
  min-width: 0;
}
input {
  width: 180px;
  min-width: 70px;
}
.count {
  flex: none;
  min-width: 84px;
  padding: 0 var(--space-1);
  font-variant-numeric: tabular-nums;
  text-align: center;
}
.icon-button {
  flex: none;
}
.match {
  position: absolute;
  border-radius: 2px;
  background: color-mix(in srgb, var(--accent) 22%, transparent);
  pointer-events: none;
  scroll-margin-inline: 60px;
}
.current {
  outline: 2px solid var(--accent);
}
</style>
