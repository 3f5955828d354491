<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import { onResize } from '../../shared/design/on-resize.ts'
import Splitter from '../../shared/design/Splitter.vue'
import { lazyView } from '../../shared/design/view-content.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { heightMinPx } from '../terminal/room/sizes.ts'
import { useTerminalRoom } from '../terminal/room/store.ts'
import type { TerminalPlace } from './arrangement.ts'

const TerminalPanel = lazyView(() => import('../terminal/TerminalPanel.vue'))

const props = defineProps<{ place: TerminalPlace; width: number }>()
const lesson = useLesson()
const room = useTerminalRoom()
const settings = useSettings()

const size = computed(() => {
  if (props.place === 'beside') return { width: `${props.width}px` }
  if (props.place !== 'below') return undefined
  // The screens keep their height, so a hint or a notice makes the dock higher.
  return { minHeight: `${room.height}px`, '--screens-height': `${room.screenHeight}px` }
})
/** A drag starts where the edge stands, also if a lesson's picture has left the screens more than they asked for. */
const root = useTemplateRef('root')
const sparePx = ref(0)
onResize(
  () => [root.value],
  () => {
    const screens = root.value?.querySelector<HTMLElement>('.screens')
    sparePx.value = Math.max(0, (screens?.offsetHeight ?? 0) - room.screenHeight)
  },
)
function resize(next: number): void {
  sparePx.value = 0
  settings.terminalHeight = next
}
</script>

<template>
  <section v-show="place !== 'away'" ref="root" class="terminal" :style="size" aria-label="Terminal">
    <Splitter
      v-if="place === 'below'"
      :model-value="room.height + sparePx"
      label="Height of the terminal"
      side="bottom"
      :min="heightMinPx"
      :max="640"
      @update:model-value="resize"
      @dblclick="settings.terminalHeight = 0"
    />
    <Splitter
      v-else-if="place === 'beside'"
      :model-value="width"
      label="Width of the terminal"
      side="right"
      :min="360"
      :max="1400"
      @update:model-value="settings.terminalWidth = $event"
      @dblclick="settings.terminalWidth = 0"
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
