<script setup lang="ts">
import { useTemplateRef, watchPostEffect } from 'vue'
import type { JournalLine } from '../../../preload/contract/journal-line.ts'
import { clockText } from '../../../main/text/time.ts'

/** A log that follows its newest line until the user scrolls up. */
const props = defineProps<{ lines: readonly JournalLine[]; note?: string | undefined }>()
const box = useTemplateRef('box')
let atEnd: boolean = true

watchPostEffect(() => {
  if (props.lines.length > 0 && atEnd && box.value) box.value.scrollTop = box.value.scrollHeight
})
function onScroll(): void {
  const element = box.value!
  atEnd = element.scrollTop + element.clientHeight > element.scrollHeight - 24
}
</script>

<template>
  <div
    ref="box"
    class="lines fact selectable"
    tabindex="0"
    role="log"
    aria-live="off"
    aria-label="Log lines"
    @scroll.passive="onScroll"
  >
    <p v-for="(line, index) in lines" :key="index" :class="line.level">
      <span class="third">{{ clockText(line.time, 3) }}</span> {{ line.level[0]!.toUpperCase() }} {{ line.text }}
    </p>
    <p v-if="note" class="third">{{ note }}</p>
  </div>
</template>

<style scoped>
.lines {
  flex: 1 1 0;
  min-height: 80px;
  padding: 8px 10px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--depth-1);
  overflow: auto;
}
p {
  padding-left: 2ch;
  text-indent: -2ch;
  overflow-wrap: anywhere;
}
.warning {
  color: var(--warning);
}
.error {
  color: var(--danger);
}
</style>
