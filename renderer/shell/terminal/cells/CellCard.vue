<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import type { Terminal } from '@xterm/xterm'
import { computed, onScopeDispose, shallowRef, useTemplateRef, watch, type CSSProperties } from 'vue'
import { onResize } from '../../../shared/design/on-resize.ts'
import { gridOf, screenOf, type Cells } from './cells.ts'
import { placeCard, type Placement } from './placement.ts'

/**
 * A card that stands by some cells of a terminal: below their rows, or above them if there is no room. It may cover
 * the rest of the window, and is hidden while the rows are out of sight. Its content sets its width and padding.
 */
defineOptions({ inheritAttrs: false })
const props = defineProps<{
  terminal: Terminal
  cells: Cells
  /** How many px the card starts before the column, so that its text lines up with the terminal's. */
  indent?: number
}>()
const card = useTemplateRef('card')
const content = useTemplateRef('content')
const placement = shallowRef<Placement>()

function place(): void {
  const { terminal, cells, indent = 0 } = props
  const grid = gridOf(terminal)
  const { viewportY } = terminal.buffer.active
  const first = Math.max(0, cells.firstRow - viewportY)
  const last = Math.min(terminal.rows - 1, cells.lastRow - viewportY)
  if (!grid || !card.value || first > last) return void (placement.value = undefined)
  const { offsetWidth, offsetHeight, clientHeight, scrollHeight } = card.value
  placement.value = placeCard(
    {
      left: grid.left + cells.column * grid.cellWidth - indent,
      top: grid.top + first * grid.cellHeight,
      bottom: grid.top + (last + 1) * grid.cellHeight,
    },
    { width: offsetWidth, height: scrollHeight + offsetHeight - clientHeight },
    { width: innerWidth, height: innerHeight },
    // It does not jump to the other side when its content shrinks.
    placement.value?.side ?? 'below',
  )
}

const style = computed((): CSSProperties => {
  const at = placement.value
  // Not `visibility`, which would keep the focus from a card that has only just opened.
  if (!at) return { top: 0, left: 0, opacity: 0, pointerEvents: 'none' }
  const edge = at.side === 'below' ? { top: `${at.top}px` } : { bottom: `${at.bottom}px` }
  return { ...edge, left: `${at.left}px`, maxHeight: `${at.maxHeight}px` }
})

watch(() => props.cells, place, { flush: 'post' })
onResize(() => [content.value, screenOf(props.terminal)], place)
useEventListener('resize', place)
const rendering = props.terminal.onRender(place)
onScopeDispose(() => rendering.dispose())
</script>

<template>
  <Teleport to="body">
    <div ref="card" class="cell-card" :style="style" :data-side="placement?.side">
      <div ref="content" v-bind="$attrs"><slot :side="placement?.side" /></div>
    </div>
  </Teleport>
</template>

<style scoped>
.cell-card {
  position: fixed;
  /* Under dialogs. */
  z-index: 29;
  width: max-content;
  max-width: calc(100vw - 16px);
  overflow: hidden auto;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius-large);
  background: var(--depth-2);
  box-shadow: var(--shadow-float);
  color: var(--text);
  font: var(--size-text) / 1.45 var(--face-words);
}
.cell-card > div {
  max-width: 100%;
}
</style>
