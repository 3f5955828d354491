<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import { onResize } from '../../shared/design/on-resize.ts'
import Splitter from '../../shared/design/Splitter.vue'
import { lazyView } from '../../shared/design/view-content.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { usePanel } from '../../shared/stores/panel.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import type { TerminalPlace } from './arrangement.ts'

const TerminalPanel = lazyView(() => import('../terminal/TerminalPanel.vue'))

const props = defineProps<{ place: TerminalPlace; width: number }>()
const lesson = useLesson()
const panel = usePanel()
const settings = useSettings()
const subject = useSubject()
const terminals = useTerminals()

/** The inspector narrows a dashboard's picture, so the terminal makes up for the line that lists the component's work. */
const yieldedPx = computed(() => (subject.component && panel.shown === 'inspector' && !lesson.state ? 28 : 0))
/** Until the user drags it, it has a fifth of the window, and more where the work is typing. */
const height = computed(() => {
  const [leastPx, share] = lesson.isPractising && lesson.presentation.needsTyping ? [228, 0.29] : [140, 0.195]
  return settings.terminalHeight || Math.max(leastPx, Math.round(innerHeight * share)) - yieldedPx.value
})
const size = computed(() => {
  if (props.place === 'beside') return { width: `${props.width}px` }
  if (props.place !== 'below') return undefined
  // An editor or a pager gets about 20 lines while it is open. The panel's content may need more than either height.
  return {
    minHeight: terminals.isEditing
      ? `min(${Math.max(height.value, 420)}px, 62vh)`
      : `clamp(96px, 100vh - 344px, ${height.value}px)`,
  }
})
/** A drag starts where the edge stands. */
const root = useTemplateRef('root')
const grownHeight = ref(0)
onResize(
  () => [root.value],
  () => (grownHeight.value = root.value?.offsetHeight ?? 0),
)
function resize(next: number): void {
  grownHeight.value = 0
  settings.terminalHeight = next
}
</script>

<template>
  <section v-show="place !== 'away'" ref="root" class="terminal" :style="size" aria-label="Terminal">
    <Splitter
      v-if="place === 'below'"
      :model-value="Math.max(height, grownHeight)"
      label="Height of the terminal"
      side="bottom"
      :min="96"
      :max="640"
      @update:model-value="resize"
    />
    <Splitter
      v-else-if="place === 'beside'"
      :model-value="width"
      label="Width of the terminal"
      side="right"
      :min="360"
      :max="1400"
      @update:model-value="settings.terminalWidth = $event"
    />
    <TerminalPanel v-if="lesson.terminalAllowed" :inert="lesson.isClosing" />
    <EmptyState v-else-if="place === 'maximised'" title="Setting up the cluster" busy />
  </section>
</template>

<style scoped>
.terminal {
  position: relative;
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  min-width: 0;
  min-height: 96px;
  background: var(--depth-1);
}
</style>
