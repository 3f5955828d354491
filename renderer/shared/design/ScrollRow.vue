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

function scroll(direction: -1 | 1): void {
  viewport.value?.scrollBy({ left: direction * viewport.value.clientWidth * 0.7 })
}

/** Scrolls an item to the middle, unless it is wholly in sight. `scrollIntoView` would move the row's ancestors too. */
function reveal(item: Element): void {
  const [box, view] = [item.getBoundingClientRect(), viewport.value!.getBoundingClientRect()]
  if (box.left < view.left || box.right > view.right)
    viewport.value!.scrollBy({ left: (box.left + box.right - view.left - view.right) / 2 })
}

defineExpose({ reveal })
onResize(() => [frame.value, content.value], measure)
</script>

<template>
  <div ref="frame" class="scroll-row">
    <div ref="viewport" class="viewport" :class="more" @scroll.passive="measure">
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
  --left: 32px;
}
.right {
  --right: 32px;
}
.items {
  gap: 6px;
  width: max-content;
  padding: 3px;
}
</style>
