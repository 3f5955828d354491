<script setup lang="ts">
import { ChevronLeft, ChevronRight } from '@lucide/vue'
import { reactive, useTemplateRef } from 'vue'
import { onResize } from './on-resize.ts'

/** A single row that fades out and offers scroll buttons when its content does not fit. */
const frame = useTemplateRef('frame')
const viewport = useTemplateRef('viewport')
const content = useTemplateRef('content')
const more = reactive({ left: false, right: false })

function measure(): void {
  if (!frame.value || !viewport.value || !content.value) return
  const { scrollLeft, scrollWidth, clientWidth } = viewport.value
  // Compared with the frame, so that the buttons' own width does not keep them on screen.
  const overflows = content.value.offsetWidth > frame.value.clientWidth
  more.left = overflows && scrollLeft > 0
  more.right = overflows && scrollLeft + clientWidth < scrollWidth - 1
}

/** The width of a faded end. */
const fadePx = 32
/** What was last revealed. It stays in sight while the row changes, until the user scrolls. */
let kept: readonly Element[] = []
const letGo = (): void => void (kept = [])

function scroll(direction: -1 | 1): void {
  letGo()
  viewport.value?.scrollBy({ left: direction * viewport.value.clientWidth * 0.7 })
}

/**
 * Scrolls the items to the middle, unless they are clear of the faded ends. The last ones are given up if not all fit.
 * `scrollIntoView` would move the row's ancestors too.
 */
function reveal(...items: Element[]): void {
  kept = items
  const view = viewport.value!.getBoundingClientRect()
  const [first, ...others] = items.map((item) => item.getBoundingClientRect())
  if (!first) return
  let { left, right } = first
  for (const box of others) {
    const [from, to] = [Math.min(left, box.left), Math.max(right, box.right)]
    if (to - from <= view.right - view.left - 2 * fadePx) [left, right] = [from, to]
  }
  if (left < view.left + (more.left ? fadePx : 0) || right > view.right - (more.right ? fadePx : 0))
    viewport.value!.scrollBy({ left: (left + right - view.left - view.right) / 2 })
}

defineExpose({ reveal })
onResize(
  () => [frame.value, viewport.value, content.value],
  () => {
    measure()
    if (viewport.value) reveal(...kept.filter((item) => item.isConnected))
  },
)
</script>

<template>
  <div ref="frame" class="scroll-row" :style="{ '--fade': `${fadePx}px` }">
    <div ref="viewport" class="viewport" :class="more" @scroll.passive="measure" @wheel.passive="letGo">
      <div ref="content" class="items"><slot /></div>
    </div>
    <template v-if="more.left || more.right">
      <button class="icon-button" aria-label="Scroll left" :disabled="!more.left" data-repeats @click="scroll(-1)">
        <ChevronLeft :size="15" />
      </button>
      <button class="icon-button" aria-label="Scroll right" :disabled="!more.right" data-repeats @click="scroll(1)">
        <ChevronRight :size="15" />
      </button>
    </template>
  </div>
</template>

<style scoped>
.scroll-row,
.items {
  display: flex;
  align-items: center;
  min-width: 0;
}
.viewport {
  --left: 0px;
  --right: 0px;
  flex: 1;
  overflow: auto hidden;
  scrollbar-width: none;
  mask-image: linear-gradient(90deg, transparent, #000 var(--left) calc(100% - var(--right)), transparent);
}
.left {
  --left: var(--fade);
}
.right {
  --right: var(--fade);
}
.items {
  gap: 6px;
  width: max-content;
  padding: 3px;
}
</style>
