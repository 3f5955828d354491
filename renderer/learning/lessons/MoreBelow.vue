<script setup lang="ts">
import { ChevronDown } from '@lucide/vue'
import { onBeforeUnmount, onMounted, ref, useTemplateRef } from 'vue'
import { useCutLines } from './cut-line.ts'

/** Placed last in a scrolling column. A step's task and hints come last, so a learner must see that the text goes on. */
const end = useTemplateRef('end')
const isHidden = ref(false)
const stripPx = 28
const cut = useCutLines(() => end.value?.parentElement, stripPx)
let observer: IntersectionObserver | undefined

onMounted(() => {
  observer = new IntersectionObserver((entries) => (isHidden.value = !entries.at(-1)!.isIntersecting), {
    root: end.value!.parentElement,
    // The gap after the last line does not count as more.
    rootMargin: '16px',
  })
  observer.observe(end.value!)
})
onBeforeUnmount(() => observer?.disconnect())

function scroll(): void {
  const column = end.value!.parentElement!
  column.scrollBy({ top: column.clientHeight * 0.7 })
}
</script>

<template>
  <div class="start" :style="{ '--cut': `${cut.top}px` }" />
  <div ref="end" class="end" />
  <div class="cue">
    <!-- For the mouse: the column itself takes the focus, and scrolls by key. -->
    <button
      v-if="isHidden"
      class="more"
      :style="{ height: `${stripPx}px`, '--cut': `${cut.bottom}px` }"
      tabindex="-1"
      aria-hidden="true"
      @mousedown.prevent
      data-repeats
      @click="scroll"
    >
      More<ChevronDown :size="13" />
    </button>
  </div>
</template>

<style scoped>
.end,
.cue {
  /* Cancels the column's gap. */
  margin-top: calc(-1 * var(--column-gap, 10px));
}
.start {
  position: sticky;
  z-index: 1;
  /* The column's padding. */
  top: calc(-1 * var(--column-gap, var(--space-1)));
  order: -1;
  margin-bottom: calc(-1 * var(--column-gap, var(--space-3)));
}
/* Covers the rest of a line that has half scrolled away. */
.start::before {
  content: '';
  position: absolute;
  inset: 0 0 auto;
  height: var(--cut);
  background: var(--depth-1);
}
.cue {
  position: sticky;
  bottom: 0;
}
/* A strip across the column, so that the text ends above it and no button is half covered. */
.more {
  position: absolute;
  inset: auto calc(-1 * var(--space-4)) calc(-1 * var(--column-gap, var(--space-3)));
  display: flex;
  align-items: center;
  justify-content: center;
  gap: 2px;
  border-top: 1px solid var(--hairline);
  background: var(--depth-1);
  /* Covers the rest of a line that the strip would cut. */
  box-shadow: 0 calc(var(--cut) / -2) 0 calc(var(--cut) / 2) var(--depth-1);
  color: var(--accent-text);
  font-size: var(--size-text);
}
.more:hover {
  text-decoration: underline;
}
</style>
